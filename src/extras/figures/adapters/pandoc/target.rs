//! The *target* is the kind of document that pandoc is about to write. This module lists what each kind needs.
//!
//! pandoc names only its writer, such as `docx`. A PDF and a `.tex` file are both `latex`, and so get the same figures.

use serde_json::Value;

use crate::adapters::Host;
use crate::blocks::{PAPER_WIDTH, Sheet};

/// pandoc's LaTeX article has only 345 by 550 pt for text. In a picture of this width, the smallest text keeps 7 pt.
/// The height leaves some lines for a caption.
const ARTICLE: Sheet = Sheet {
    width: 540,
    height: 780,
};
/// A page of A4 or US Letter with usual margins.
const OFFICE_PAGE: Sheet = Sheet {
    width: PAPER_WIDTH,
    height: 820,
};
/// The second number of the first `pandoc-api-version` with the node `Figure`. That is the version of pandoc 3.0.
const API_WITH_FIGURES: u64 = 23;

/// The way in which readers see the document.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Medium {
    /// One page that may run scripts.
    WebPage,
    /// Such a page with slides.
    WebSlides,
    PowerPoint,
    Beamer,
    /// Pages of a fixed size.
    Paper,
    /// Text for a screen of any size, without scripts, such as EPUB or Markdown.
    FlowingText,
}

/// The type of a picture's file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PictureType {
    Svg,
    Png,
    Pdf,
}

#[derive(Clone, Copy)]
pub(super) struct Target<'a> {
    /// The name of pandoc's writer.
    format: &'a str,
    pub(super) medium: Medium,
    /// False for pandoc 2, in which only an image can be a figure.
    pub(super) has_figure_node: bool,
    is_quarto: bool,
}

impl<'a> Target<'a> {
    pub(super) fn new(host: &dyn Host, format: &'a str, document: &Value) -> Self {
        let medium = match format {
            "html" | "html4" | "html5" => Medium::WebPage,
            "revealjs" | "slidy" | "slideous" | "s5" | "dzslides" => Medium::WebSlides,
            "pptx" => Medium::PowerPoint,
            "beamer" => Medium::Beamer,
            "latex" | "pdf" | "context" | "typst" | "docx" | "odt" | "opendocument" | "rtf" => {
                Medium::Paper
            }
            _ => Medium::FlowingText,
        };
        let api = document["pandoc-api-version"][1].as_u64();
        Self {
            format,
            medium,
            has_figure_node: api.is_none_or(|version| version >= API_WITH_FIGURES),
            is_quarto: host.variable("QUARTO_DOCUMENT_FILE").is_some(),
        }
    }

    pub(super) fn is_latex(self) -> bool {
        matches!(self.format, "latex" | "beamer")
    }

    /// True if the output only names its pictures' files, and so must stay beside their folder.
    pub(super) fn links_to_files(self) -> bool {
        self.format == "gfm" && !self.is_quarto
    }

    /// True if pictures are written as Typst's own code. Quarto needs image nodes, and finds their files by itself.
    pub(super) fn embeds_in_typst(self) -> bool {
        self.is_typst() && !self.is_quarto
    }

    /// True for an HTML deck whose slides don't scroll, so that text takes room from the figures.
    pub(super) fn has_fixed_web_slides(self) -> bool {
        matches!(self.format, "revealjs" | "dzslides")
    }

    /// True if a slide's heading is in large capitals by default, and so soon takes a second line.
    pub(super) fn has_wide_headings(self) -> bool {
        self.format == "revealjs" && !self.is_quarto
    }

    pub(super) fn is_typst(self) -> bool {
        self.format == "typst"
    }

    /// Returns the room for a picture on one page.
    pub(super) fn sheet(self) -> Sheet {
        // Quarto's article has longer lines than pandoc's, and a reader of EPUB has a small screen.
        if (self.is_latex() && !self.is_quarto) || self.medium == Medium::FlowingText {
            ARTICLE
        } else {
            OFFICE_PAGE
        }
    }

    pub(super) fn picture_type(self) -> PictureType {
        match self.format {
            // LaTeX would need Inkscape for an SVG.
            "latex" | "beamer" => PictureType::Pdf,
            // Only some of the programs that open these files draw an SVG correctly.
            "pptx" | "docx" | "odt" | "rtf" => PictureType::Png,
            _ => PictureType::Svg,
        }
    }

    /// True if a picture may be written into its own address, as `data:…`, so that no file is left behind.
    ///
    /// Some formats need files. For example, GitHub empties such an address, and a `.pptx` gives it to screen readers.
    /// Quarto runs LaTeX itself, and passes it only files.
    pub(super) fn takes_data_addresses(self) -> bool {
        let needs_files = matches!(self.format, "pptx" | "typst" | "gfm");
        !needs_files && !self.is_quarto
    }
}
