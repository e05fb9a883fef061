//! Recognises the site generator that will read a copy of the notes, because some need simpler images than others.
//!
//! A `<picture>` gives a phone a narrower drawing than a laptop. But many generators move a page or its images, as from
//! `week1.md` to `week1/index.html`, and correct only the addresses in Markdown's own `![…](…)`. A phone would then get a
//! broken image. Hugo corrects no address at all.

use std::path::Path;

use crate::adapters::Host;

const HUGO_FILES: [&str; 4] = ["hugo.toml", "hugo.yaml", "hugo.json", "archetypes"];
/// The configurations of the other generators that move pages or images.
const GENERATOR_FILES: [&str; 13] = [
    "mkdocs.yml",
    "mkdocs.yaml",
    "zensical.toml",
    "conf.py",
    "myst.yml",
    "_toc.yml",
    "_quarto.yml",
    "book.toml",
    "config.toml",
    "docusaurus.config.js",
    "docusaurus.config.ts",
    "astro.config.mjs",
    "astro.config.ts",
];

/// The thing that turns the copy into web pages.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Site {
    /// No generator was found, so the files presumably stay where they are, as on GitHub.
    Plain,
    Hugo,
    OtherGenerator,
}

impl Site {
    /// Looks for a generator's configuration in the copy's folder, beside a page, and in the folders above both, as far
    /// as the paths name them.
    pub(crate) fn around(host: &dyn Host, copy: &Path, page: &Path) -> Self {
        for folder in copy.ancestors().chain(page.ancestors()) {
            let has_file = |name: &&str| host.exists(&folder.join(name));
            if HUGO_FILES.iter().any(has_file) {
                return Self::Hugo;
            }
            if GENERATOR_FILES.iter().any(has_file) {
                return Self::OtherGenerator;
            }
        }
        Self::Plain
    }

    /// True if relative addresses in this page will lead nowhere. Hugo leaves only a folder's index in its place.
    pub(crate) fn loses_images_of(self, page: &Path) -> bool {
        let name = page.file_stem().unwrap_or_default();
        self == Self::Hugo && name != "index" && name != "_index"
    }
}
