//! Draws a block as SVG files with alternative text.
//!
//! These files serve places that run no scripts, such as a PDF or Markdown on GitHub. The painters of stories and tables
//! make the SVG. This module adds the words for screen readers, and the style for dark pages.

use std::fmt::Write as _;

use raftarium_sentence::{Join, Text, sentence};

use super::Locale;
use super::html::{Element, Html};
use crate::figure::{self, Answers, Table, words};
use crate::story::{Painter, PictureOptions, StoryPerformance};
use crate::svg::Colours;

/// A picture for a host that runs no scripts.
pub struct Image {
    /// The contents of the file.
    pub svg: String,
    /// One line of plain text for readers who can't see it.
    pub alt: String,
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

    /// Makes a picture in [`exchangeable_colours`] turn dark on a dark page.
    ///
    /// Each colour gets rules such as `[fill='#ffffff']{fill:#0f141a}`. Programs without media queries, such as
    /// converters to PDF, keep the light colours.
    pub(super) fn with_dark_style(mut self) -> Self {
        let mut light_colours = exchangeable_colours();
        let mut dark_colours = Colours::of(true);
        let mut rules = String::new();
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
    Ok(Image {
        svg: painter.file()?,
        alt: locale.plain(&sentence!(story_told, steps)),
        id: None,
    })
}

/// Draws a picture for each step. One more has the legend, and any reason why the story stops.
pub(super) fn of_each_step(
    story: &StoryPerformance,
    options: &PictureOptions,
    locale: Locale,
) -> Result<Vec<Image>, Text> {
    let painter = Painter::new(story, options, locale.translate);
    let mut texts = painter.alternative_texts();
    texts.push(match &story.error {
        Some(error) => sentence!(stops, reason = error.text),
        None => sentence!(legend),
    });
    let mut images = Vec::new();
    for (svg, text) in painter.panels()?.into_iter().zip(&texts) {
        let alt = locale.plain(text);
        images.push(Image { svg, alt, id: None });
    }
    Ok(images)
}

/// Draws a table, with its answers if the options ask for them.
pub(super) fn of_table(
    table: &Table,
    answers: &Answers,
    options: &PictureOptions,
    locale: Locale,
) -> Image {
    let mut description = logs_in_words(table);
    let mut shown_answers = None;
    if options.answers {
        let [findings @ .., _assumptions] = words::paragraphs(table, answers);
        description = description.then(Text::list(Join::Sentences, findings));
        shown_answers = Some(answers);
    }
    Image {
        svg: figure::svg(
            table,
            shown_answers,
            &options.colours,
            locale.code,
            locale.translate,
        ),
        alt: locale.plain(&description),
        id: None,
    }
}

/// Returns a table's logs as a sentence, for readers who can't see them.
pub(super) fn logs_in_words(table: &Table) -> Text {
    let logs = Text::list(Join::Clauses, table.to_string().lines());
    sentence!(table_told, logs)
}
