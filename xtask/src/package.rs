//! `cargo xtask package`: builds the files that users embed in their pages, under stable names.
//!
//! `www/packaging/build.mjs` makes the scripts and pages. This module adds the types, the custom elements
//! manifest for editors, the licences, the npm archive and the checksums. `program` packs the
//! command line.

mod licences;
pub(crate) mod program;

use std::fs;
use std::path::{Path, PathBuf};

use crate::process::{Failure, Outcome, command, node_tool, root, run, target, www};
use crate::{build, setup};

/// The packaged files that a user's page can refer to.
const FILES: &[&str] = &[
    "raftarium.js",
    "raftarium.html",
    "frame.html",
    "embed.html",
    "embed.js",
    LIGHT,
];

/// The archive of `raftarium-light.js`, `player.html` and their parts.
const LIGHT: &str = "raftarium-light.zip";

/// The file with all licences, which the banner of `www/packaging/banner.mjs` names.
pub(crate) const LICENCES: &str = "THIRD-PARTY-LICENCES.txt";

/// The folder of the light script's parts.
const PARTS: &str = "raftarium-parts";

/// The npm archive, under the name that `npm pack` gives it.
const ARCHIVE: &str = concat!("raftarium-", env!("CARGO_PKG_VERSION"), ".tgz");

/// The files that a site also offers under a name with their version. The manual's page on installing links both names.
pub(crate) const DOWNLOADS: [&str; 3] = ["raftarium.html", "raftarium.js", "raftarium.tgz"];

/// Returns a download's name with the version: `raftarium-1.2.3.js` for `raftarium.js`.
pub(crate) fn with_version(name: &str) -> String {
    name.replacen('.', concat!("-", env!("CARGO_PKG_VERSION"), "."), 1)
}

/// Returns the output folder of the packaged files.
pub(crate) fn folder() -> PathBuf {
    target().join("shipped")
}

/// Rebuilds all files for embedding in pages, from the shipped modules that are already in `www/pkg`.
pub(crate) fn package() -> Outcome {
    build::step("bundling the files for embedding, and the npm package");
    let folder = folder();
    let npm = folder.join("npm");
    run(script("packaging/build.mjs").arg(&folder))?;
    run(node_tool("tsc")
        .args(["--project", "tsconfig.package.json", "--outDir"])
        .arg(npm.join("types")))?;
    run(node_tool("cem")
        .args(["analyze", "--litelement", "--quiet", "--globs"])
        .args([
            "src/app/element/*.ts",
            "src/features/authoring/logs/raft-logs.ts",
        ])
        .arg("src/features/authoring/story/raft-story.ts")
        // `cem` treats every path as relative to its working directory.
        .args(["--outdir", "pkg"]))?;
    let manifest = "custom-elements.json";
    copy(&www().join("pkg").join(manifest), &npm.join(manifest))?;
    put_wasm_licences(&[&folder, &npm, &folder.join(PARTS)])?;
    npm_pack(&npm, &folder)?;
    run(script("packaging/archives/light.mjs").args([&folder, &folder.join(LIGHT)]))?;
    run(script("packaging/archives/seal.mjs")
        .arg(&folder)
        .args(FILES)
        .args(language_files()?)
        .args([ARCHIVE, LICENCES]))
}

/// Builds the files for embedding, and copies them into the site.
pub(crate) fn into_site() -> Outcome {
    package()?;
    put_downloads(&www().join("dist"))
}

/// Copies the packaged files that a site offers into its folder.
pub(crate) fn put_downloads(site: &Path) -> Outcome {
    for name in FILES.iter().chain(&["checksums.txt"]) {
        copy(&folder().join(name), &site.join(name))?;
    }
    put_wasm_licences(&[site, &site.join(PARTS)])?;
    for name in language_files()? {
        copy(&folder().join(&name), &site.join(&name))?;
    }
    // The archive has the same name in every version, because users pass its URL to `npx`.
    copy(&folder().join(ARCHIVE), &site.join("raftarium.tgz"))?;
    for name in DOWNLOADS {
        copy(&site.join(name), &site.join(with_version(name)))?;
    }
    Ok(())
}

/// Makes the files for pages, and an archive of the whole site with its manual.
pub(crate) fn package_with_site() -> Outcome {
    build::site()?;
    run(script("packaging/archives/site.mjs")
        .arg(www().join("dist"))
        .arg(folder().join("raftarium-site.zip")))
}

/// Returns the name of each translation's script, such as `raftarium.zh-Hans.js`.
fn language_files() -> Result<Vec<String>, Failure> {
    let texts = root().join("src/text");
    let entries = fs::read_dir(&texts).map_err(|error| Failure::file(&texts, &error))?;
    let names = entries.flatten().map(|entry| entry.file_name());
    let mut files: Vec<String> = names
        .filter_map(|name| {
            let code = name.to_str()?.strip_suffix(".po")?.replace('_', "-");
            Some(format!("raftarium.{code}.js"))
        })
        .collect();
    files.sort();
    Ok(files)
}

/// Writes the licences of the scripts and their wasm into each folder.
pub(crate) fn put_wasm_licences(folders: &[&Path]) -> Outcome {
    let text = licences::text(setup::WASM)?;
    folders
        .iter()
        .try_for_each(|folder| put_licences(&text, folder))
}

/// Writes Raftarium's own licence files, and the text with all licences, into a folder.
fn put_licences(text: &str, folder: &Path) -> Outcome {
    for name in licences::OURS {
        copy(&root().join(name), &folder.join(name))?;
    }
    write(&folder.join(LICENCES), text)
}

fn npm_pack(contents: &Path, into: &Path) -> Outcome {
    run(setup::npm()
        .args(["pack", "--silent", "--pack-destination"])
        .arg(into)
        .current_dir(contents))
}

fn script(name: &str) -> std::process::Command {
    let mut node = command("node");
    node.arg(name).current_dir(www());
    node
}

pub(crate) fn copy(from: &Path, to: &Path) -> Outcome {
    fs::copy(from, to).map_err(|error| Failure::file(to, &error))?;
    Ok(())
}

fn write(path: &Path, text: &str) -> Outcome {
    fs::write(path, text).map_err(|error| Failure::file(path, &error))
}
