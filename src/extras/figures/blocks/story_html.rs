//! Draws a story as HTML, for a page that a tool such as mdBook builds. The HTML holds all steps, and in the browser
//! `www/src/app/notes/story.ts` shows one at a time. These are the classes of its elements:
//!
//! ```text
//! .raft-screen
//!     .raft-rule        one for each changed rule
//!     .raft-frames
//!         .raft-frame   a picture at two widths, and its words; only .raft-current is visible
//!     .raft-controls
//! .raft-paper           the pictures for print, which show all steps at once
//! ```
//!
//! A *frame* is the view between two presses of “Next”. A step that asks the reader has two frames with the same
//! number: one before the answer, and one after it. The style sheet shows the picture whose width fits.
//!
//! `slide_html.rs` draws a story that has `layout=slide`.
//!
//! A *changed rule* is a way in which the story's Raft differs from the usual one, such as a deliberate bug.

use raftarium_runs::svg::Translate;
use raftarium_sentence::{Text, sentence};

use super::figure_html::{NARROW, WIDE};
use super::frames::{FramePlace, StoryFrame, frames};
use super::html::{Element, Html, details, div};
use super::{BlockFinding, BlockOptions, Locale, PAPER_WIDTH, controls, slide_html};
use crate::story::{Layout, Painter, PictureOptions, StoryPerformance, StoryView};

/// The limit on the shown steps, each of which adds some tens of kilobytes to its page.
const STEPS_MAX: usize = 200;

/// A drawn story, with a warning for each step that is too large for its slide.
pub(super) struct StoryHtml {
    pub(super) html: Html,
    pub(super) warnings: Vec<BlockFinding>,
}

/// Draws the story that was performed from `text`, or says why it can't.
pub(super) fn draw(
    story: &StoryPerformance,
    text: &str,
    options: &BlockOptions,
    locale: Locale,
) -> Result<StoryHtml, Text> {
    let steps = options.shown_steps(story.steps.len());
    if steps.len() > STEPS_MAX {
        return Err(sentence!(too_many_steps, most = STEPS_MAX));
    }
    // A story may stop before its first step, and then has only the reason to show.
    let html = if steps.is_empty() {
        reason_for_stop(story, text, locale)
    } else if options.layout == Some(Layout::Slide) {
        return slide_html::draw(story, text, options, locale);
    } else {
        screen(story, text, options, locale) + paper(story, options, locale)?
    };
    Ok(StoryHtml {
        html,
        warnings: Vec::new(),
    })
}

/// Returns the SVG pictures of a printed web page. The page may break between them.
///
/// # Errors
/// Fails if the pictures would be too large.
pub fn printed_pictures(
    story: &StoryPerformance,
    options: &PictureOptions,
    translate: Translate,
) -> Result<Vec<String>, Text> {
    let painter = Painter::new(story, options, translate);
    // Lifelines show the messages between the replicas over time. The other view shows their logs, in less room.
    if options.view == StoryView::Lifelines {
        return painter.panels();
    }
    let parts = painter.compact_figure()?;
    Ok(parts.into_iter().map(|part| part.svg).collect())
}

/// Returns the step that the reader sees first, from 1.
pub(super) fn opening_step(story: &StoryPerformance, options: &BlockOptions) -> usize {
    let last_step = options.shown_steps(story.steps.len()).end;
    options.step.unwrap_or(1).min(last_step)
}

/// Returns `.raft-screen`, the part through which the reader steps.
fn screen(story: &StoryPerformance, text: &str, options: &BlockOptions, locale: Locale) -> Html {
    // These lists differ only in their pictures and legends.
    let wide = frames(story, options, WIDE, locale);
    let narrow = frames(story, options, NARROW, locale);
    let last_step = options.shown_steps(story.steps.len()).end;
    let opening_step = opening_step(story, options);
    // This is the position of the opening step's first frame.
    let current = wide.partition_point(|frame| frame.number < opening_step);

    let mut all_frames = Html::default();
    for (position, frame) in wide.iter().enumerate() {
        let mut words = words(frame, last_step, locale);
        if position + 1 == wide.len() {
            words += reason_for_stop(story, text, locale);
        }
        let content = div("raft-wide", picture(frame))
            + div("raft-narrow", picture(&narrow[position]))
            + div("raft-words", words)
            + usually_hidden(frame, locale);
        let place = FramePlace {
            step: frame.number,
            is_asking: frame.is_asking,
            is_current: position == current,
        };
        all_frames += place.element().containing(content);
    }
    let content =
        changed_rules(story, locale) + div("raft-frames", all_frames) + buttons(&wide, locale);
    Element::new("div")
        .class("raft-screen")
        .set("role", "group")
        // A click gives the story the focus, and so the arrow keys.
        .set("tabindex", "-1")
        // No animation is running yet. The script also sets `playing` and `paused`.
        .set("data-motion", "ended")
        .set("aria-label", &locale.plain(&sentence!(story)))
        .containing(content)
}

/// Returns `.raft-paper`, which replaces the frames when the page is printed.
fn paper(story: &StoryPerformance, options: &BlockOptions, locale: Locale) -> Result<Html, Text> {
    let width = options.width.unwrap_or(PAPER_WIDTH).min(PAPER_WIDTH);
    let mut picture = options.for_painter(width, locale);
    picture.view = options.print_view.unwrap_or(picture.view);
    let mut panels = Html::default();
    for panel in printed_pictures(story, &picture, locale.translate)? {
        panels += Html::from_painter(panel.trim_end());
    }
    Ok(div("raft-paper", panels))
}

fn picture(frame: &StoryFrame) -> Html {
    Html::from_painter(&frame.step.picture) + frame.legend.clone()
}

/// Returns the words below a frame's picture.
fn words(frame: &StoryFrame, last_step: usize, locale: Locale) -> Html {
    // With `range=3-5`, the first frame is step 3 of 5, because the author's text may cite the story's numbers.
    let count = sentence!(step, step = frame.number, steps = last_step);
    div("raft-count", locale.html(&count))
        + div("raft-caption", Html::from_painter(&frame.step.caption))
        + div("raft-warning", Html::text(&frame.step.warning))
        + frame.questions.clone()
}

/// Returns the parts of a frame that appear only on request, to a screen reader, or without scripts.
fn usually_hidden(frame: &StoryFrame, locale: Locale) -> Html {
    let mut html = div("raft-narration", locale.html(&frame.narration));
    html += div("raft-unseen", Html::text(&frame.step.description));
    if frame.is_asking {
        // Without scripts, the style sheet hides the later frames until this is open.
        html += details(locale.html(&sentence!(show_answers)), Html::default());
    }
    html
}

/// Quotes the line that cannot happen, with the reason. Returns nothing if the story plays to its end.
pub(super) fn reason_for_stop(story: &StoryPerformance, text: &str, locale: Locale) -> Html {
    let Some(error) = &story.error else {
        return Html::default();
    };
    let line = text.lines().nth(error.line.saturating_sub(1));
    let quotation = div("raft-line", Html::text(line.unwrap_or_default()));
    let reason = locale.html(&sentence!(stops, reason = error.text));
    div("raft-stop", quotation + reason)
}

/// Names each changed rule. The last bug has the button that switches all bugs off.
fn changed_rules(story: &StoryPerformance, locale: Locale) -> Html {
    let last_bug = story.rules.iter().rposition(|rule| rule.is_bug);
    let mut html = Html::default();
    for (position, rule) in story.rules.iter().enumerate() {
        let class = if rule.is_bug {
            "raft-rule raft-bad"
        } else {
            "raft-rule"
        };
        let mut content = locale.html(&rule.note());
        if last_bug == Some(position) {
            content += controls::button("mend").containing(locale.html(&sentence!(mend)));
        }
        html += div(class, content);
    }
    html
}

/// Returns the row of buttons, without those that would do nothing in this story.
fn buttons(frames: &[StoryFrame], locale: Locale) -> Html {
    let mut moves = Html::default();
    // An animation uncovers the picture's columns of messages one by one.
    let has_animation = frames.iter().any(|frame| frame.step.columns > 0);
    if has_animation {
        moves += controls::playback(locale);
    }
    if frames.len() > 1 {
        moves += controls::back_and_next(locale);
    }
    let tools = div("raft-tools", controls::tools(locale));
    div("raft-controls", tools + div("raft-moves", moves))
}
