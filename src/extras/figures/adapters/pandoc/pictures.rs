//! Converts each SVG picture to the type that the output format needs, and gives it an address.
//!
//! The converter is the program `rsvg-convert`, which pandoc uses too. Without it, the picture stays an SVG, and the author
//! gets a warning. An address either holds the picture, as in `data:image/png;base64,…`, or names a file such as
//! `raftarium_files/00c0ffee00c0ffee.png`.

use std::path::Path;

use base64ct::{Base64, Encoding as _};
use serde_json::Value;
use xxhash_rust::xxh64::xxh64;

use super::nodes::{ImageNode, raw_latex};
use super::target::{Medium, PictureType, Target};
use crate::adapters::{AdapterError, Host};
use crate::blocks::Image;

const FOLDER: &str = "raftarium_files";
const NO_CONVERTER: &str = "The program rsvg-convert is missing or has failed, so the pictures stay SVG, \
    which this format may not show. Install it: the package is librsvg2-bin for apt, \
    librsvg for Homebrew and conda, and rsvg-convert for Chocolatey.";
const KEEP_FOLDER: &str = "The pictures are in ./raftarium_files. If the output is in another folder, copy them beside it.";
/// Keeps the package `svg` from reading the words in a picture as LaTeX.
const WORDS_STAY_TEXT: &str = r"\ifdefined\svgsetup\svgsetup{inkscapelatex=false}\fi{}";
/// Stops LaTeX if box 0 is empty.
const STOP_IF_EMPTY: &str = r"\ifdim\wd0=0pt\errmessage{The pictures are missing. Run pandoc with --extract-media=media}\fi{}";

/// The pictures of one document.
pub(super) struct Pictures<'a> {
    host: &'a dyn Host,
    target: Target<'a>,
    has_converter_failed: bool,
    /// True once the document has the test for missing pictures.
    has_latex_test: bool,
    /// The files that are still to be written.
    files: Vec<PictureFile>,
}

struct PictureFile {
    path: String,
    contents: Vec<u8>,
}

impl<'a> Pictures<'a> {
    pub(super) fn new(host: &'a dyn Host, target: Target<'a>) -> Self {
        Self {
            host,
            target,
            has_converter_failed: false,
            has_latex_test: false,
            files: Vec::new(),
        }
    }

    pub(super) fn address_of(&mut self, image: &Image) -> String {
        let (picture_type, contents) = match self.converted(&image.svg) {
            Some(contents) => (self.target.picture_type(), contents),
            None => (PictureType::Svg, image.svg.clone().into_bytes()),
        };
        let (media_type, extension) = match picture_type {
            PictureType::Svg => ("image/svg+xml", "svg"),
            PictureType::Png => ("image/png", "png"),
            PictureType::Pdf => ("application/pdf", "pdf"),
        };
        if self.target.takes_data_addresses() {
            let encoded = Base64::encode_string(&contents);
            return format!("data:{media_type};base64,{encoded}");
        }
        // The name is a hash of the picture, so the file replaces no other.
        let hash = xxh64(image.svg.as_bytes(), 0);
        let path = format!("{FOLDER}/{hash:016x}.{extension}");
        self.files.push(PictureFile {
            path: path.clone(),
            contents,
        });
        path
    }

    /// Returns the nodes that must precede an image in LaTeX. They print nothing.
    pub(super) fn latex_before(&mut self, image: &ImageNode) -> Vec<Value> {
        let mut latex = Vec::new();
        if !self.target.is_latex() {
            return latex;
        }
        if self.has_converter_failed {
            latex.push(raw_latex(WORDS_STAY_TEXT));
        }
        // Without `--extract-media`, pandoc silently leaves a `data:` image out of a `.tex` file. A filter cannot see that
        // flag, so LaTeX measures the first picture.
        if self.target.takes_data_addresses() && !self.has_latex_test {
            self.has_latex_test = true;
            let sample = ImageNode {
                address: image.address.clone(),
                ..ImageNode::default()
            };
            latex.extend([raw_latex(r"\sbox0{"), sample.to_json(), raw_latex("}")]);
            latex.push(raw_latex(STOP_IF_EMPTY));
        }
        latex
    }

    pub(super) fn warning(&self) -> Option<&'static str> {
        if self.has_converter_failed {
            Some(NO_CONVERTER)
        } else if self.target.links_to_files() && !self.files.is_empty() {
            // A filter does not learn where the output goes.
            Some(KEEP_FOLDER)
        } else {
            None
        }
    }

    pub(super) fn write_files(&self) -> Result<(), AdapterError> {
        for file in &self.files {
            self.host.save(Path::new(&file.path), &file.contents)?;
        }
        Ok(())
    }

    /// Returns nothing if the picture stays an SVG.
    fn converted(&mut self, svg: &str) -> Option<Vec<u8>> {
        let is_slide = self.target.medium == Medium::PowerPoint;
        let arguments: &[&str] = match self.target.picture_type() {
            PictureType::Svg => return None,
            PictureType::Pdf => &["--format=pdf"],
            // The sizes suit a screen of 2,560 pixels, or a printer with 300 dots per inch.
            PictureType::Png if is_slide => &[
                "--format=png",
                "--width=2304",
                "--height=950",
                "--keep-aspect-ratio",
            ],
            PictureType::Png => &["--format=png", "--zoom=3"],
        };
        let contents = self.host.convert_svg(svg, arguments);
        self.has_converter_failed |= contents.is_none();
        contents
    }
}
