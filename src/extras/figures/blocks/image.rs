//! Draws a story or a table of logs as SVG files with alternative text.
//!
//! These files serve places that run no scripts, such as a PDF or Markdown on GitHub. The painters of stories and tables
//! make the SVG. This module adds the words for screen readers, and the style for dark pages.

use std::fmt::Write as _;

use raftarium_runs::svg::Colours;
use raftarium_sentence::{Join, Text, sentence};
use raftarium_text::printable::one_line;

use super::Locale;
use super::html::{Element, Html};
use crate::story::{FigurePart, Painter, PictureOptions, Slide, SlideArea, StoryPerformance};
use crate::tables::{self, Answers, Findings, Table, words};

/// A picture for a place that runs no scripts.
pub struct Image {
    /// The contents of the file.
    pub svg: String,
    /// One line of plain text for readers who can't see it.
    pub alt: String,
    /// The width in pixels.
    pub width: i32,
    /// The height in pixels.
    pub height: i32,
    /// The `id` by which links in its page refer to the picture.
    pub(super) id: Option<String>,
}

impl Image {
    /// Returns the element that shows the picture, once it is saved at this address.
    pub fn html(&self, address: &str) -> Html {
        let mut image = Element::new("img");
        if let Some(id) = &self.id {
            image = image.set("id", id);
        }
        image
            .set("src", address)
            .set("alt", &self.alt)
            .self_closing()
    }

    /// Returns the target for links to the picture, if it has an `id`. An image in Markdown can't carry one itself.
    pub fn anchor(&self) -> Html {
        match &self.id {
            Some(id) => Element::new("a").set("id", id).containing(Html::default()),
            None => Html::default(),
        }
    }

    /// Doubles the picture's size, as far as it then fits an area. An image in Markdown can't be given a size.
    #[must_use]
    pub(crate) fn enlarged_within(mut self, area: SlideArea) -> Self {
        let view = format!("0 0 {} {}", self.width, self.height);
        let width_at_full_height = self.width * area.height / self.height;
        let width = (2 * self.width).min(area.width).min(width_at_full_height);
        let height = self.height * width / self.width;
        // An outer SVG of the new size scales the picture, because its `viewBox` has the old size.
        let inner = self.svg;
        self.svg = format!(
            r#"<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="{view}">{inner}</svg>"#
        );
        self.width = width;
        self.height = height;
        self
    }

    /// Makes a picture in [`exchangeable_colours`] turn dark on a dark page.
    ///
    /// Each colour gets rules such as `[fill='#ffffff']{fill:#0f141a}`. Programs without media queries, such as
    /// converters to PDF, keep the light colours.
    pub(super) fn with_dark_style(mut self) -> Self {
        let mut light_colours = exchangeable_colours();
        let mut dark_colours = Colours::of(true);
        let mut rules = String::new();
        // `themed` lists the name and the value of each colour that changes, in the same order for both themes.
        for ((_, light), (_, dark)) in light_colours.themed().zip(dark_colours.themed()) {
            for paint in ["fill", "stroke"] {
                write!(rules, "[{paint}='{light}']{{{paint}:{dark}}}").expect("it is a string");
            }
        }
        let style =
            format!("<style>@media screen and (prefers-color-scheme:dark){{{rules}}}</style>");
        let end_tag = self.svg.rfind("</svg>").expect("every SVG file ends so");
        self.svg.insert_str(end_tag, &style);
        self
    }
}

/// Returns the light colours, spelled so that a style sheet can exchange them for the dark ones.
pub(super) fn exchangeable_colours() -> Colours {
    let mut colours = Colours::of(false);
    // Each of Raft's terms has its own colours, and the dark style finds a colour by its spelling.
    // A term's outline may have the same light colour as its area, but only the outline changes in the dark. So the
    // outline is spelled `#0072B2` and the area `#0072b2`, which a selector can distinguish.
    for term in &mut colours.terms {
        term.edge.make_ascii_uppercase();
    }
    colours
}

/// Draws a story as one picture, or says why it can't.
pub(super) fn of_story(
    story: &StoryPerformance,
    options: &PictureOptions,
    locale: Locale,
) -> Result<Image, Text> {
    let painter = Painter::new(story, options, locale.translate);
    let mut texts = painter.alternative_texts();
    if let Some(error) = &story.error {
        texts.push(sentence!(stops, reason = error.text));
    }
    let steps = Text::list(Join::Sentences, texts);
    // Without a limit to the height, there is exactly one part.
    let mut whole = painter.parts(i32::MAX)?.remove(0);
    whole.alt = sentence!(story_told, steps);
    Ok(of_part(whole, locale))
}

/// Converts one of the parts into which the painter has divided a story.
pub(super) fn of_part(part: FigurePart, locale: Locale) -> Image {
    Image {
        svg: part.svg,
        alt: locale.plain(&part.alt),
        width: part.width,
        height: part.height,
        id: None,
    }
}

/// Converts the painter's slide, which fills its area.
pub(super) fn of_slide(slide: Slide, area: SlideArea) -> Image {
    Image {
        svg: slide.svg,
        alt: one_line(&slide.alt),
        width: area.width,
        height: area.height,
        id: None,
    }
}

/// Draws a table, with its answers if the options ask for them.
pub(super) fn of_table(
    table: &Table,
    answers: &Answers,
    findings: Findings,
    options: &PictureOptions,
    locale: Locale,
) -> Image {
    let mut description = logs_in_words(table);
    let mut shown_answers = None;
    if options.answers {
        // The description repeats the paragraphs below the picture, except the last, which lists the assumptions.
        let [spoken @ .., _assumptions] = words::paragraphs(table, answers);
        description = description.then(Text::list(Join::Sentences, spoken));
        shown_answers = Some(answers);
    }
    let picture = tables::sized_svg(
        table,
        shown_answers,
        findings,
        &options.colours,
        locale.code,
        locale.translate,
    );
    Image {
        svg: picture.svg,
        width: picture.width,
        height: picture.height,
        alt: locale.plain(&description),
        id: None,
    }
}

/// Returns a table's logs as a sentence, for readers who can't see them.
pub(super) fn logs_in_words(table: &Table) -> Text {
    let logs = Text::list(Join::Clauses, table.to_string().lines());
    sentence!(table_told, logs)
}
