//! Divides a step among as many slides as it needs. A [`Page`] is the plan for one of them.
//!
//! A step has *columns*, which are its exchanges of messages, and paragraphs, of which the first is the caption. The
//! *state* is the roles, logs and stores. A step with five columns and a long question may become:
//!
//! ```text
//! columns 1 to 3 │ state so far      columns 4 and 5 │ state      caption  │ state
//! caption                            caption                      question │
//! ```

use std::ops::Range;

use super::canvas::Canvas;
use super::columns::{self, SlideColumn};
use crate::story::painter::content::sentences::{Prominence, SlideParagraph};

/// The part of a step that one slide shows.
pub(crate) struct Page {
    pub kind: PageKind,
    pub columns: Range<usize>,
    pub paragraphs: Range<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum PageKind {
    /// The columns lead up to the state. The paragraphs are below.
    ColumnsAndState,
    /// The columns take the whole width, because the state would leave them too little. The paragraphs are below.
    Columns,
    /// The paragraphs are below the state.
    State,
    /// The paragraphs are beside the state.
    TextAndState,
    Text,
}

/// Divides a step with its lifelines. Returns `None` if a single column or paragraph is too large for a slide.
pub(crate) fn with_lifelines(
    canvas: &Canvas,
    columns: &[SlideColumn],
    paragraphs: &[SlideParagraph],
) -> Option<Vec<Page>> {
    let pictures = divide_columns(canvas, columns)?;
    add_paragraphs(canvas, pictures, paragraphs)
}

/// Divides a step of which only the state is drawn. Returns `None` if a paragraph is too large for a slide.
pub(crate) fn without_lifelines(
    canvas: &Canvas,
    paragraphs: &[SlideParagraph],
) -> Option<Vec<Page>> {
    if fit_beside_state(canvas, paragraphs) {
        return Some(vec![text_page(PageKind::TextAndState, 0..paragraphs.len())]);
    }
    add_paragraphs(
        canvas,
        vec![picture_page(PageKind::State, 0..0)],
        paragraphs,
    )
}

/// Fills slides with paragraphs alone. Returns `None` if one is too large for a slide.
pub(crate) fn only_text(canvas: &Canvas, paragraphs: &[SlideParagraph]) -> Option<Vec<Page>> {
    let mut pages = Vec::new();
    let mut start = 0;
    while start < paragraphs.len() {
        let count = canvas.count_fitting(&paragraphs[start..], canvas.whole());
        if count == 0 {
            return None;
        }
        pages.push(text_page(PageKind::Text, start..start + count));
        start += count;
    }
    Some(pages)
}

/// Returns at least one page. The last one has the state.
fn divide_columns(canvas: &Canvas, all: &[SlideColumn]) -> Option<Vec<Page>> {
    let grid = &canvas.grid;
    let mut pages = Vec::new();
    let mut start = 0;
    loop {
        let rest = &all[start..];
        let mut kind = PageKind::ColumnsAndState;
        let mut count = columns::count_fitting(grid, rest, grid.last_room());
        if count == rest.len() {
            pages.push(picture_page(kind, start..all.len()));
            return Some(pages);
        }
        if count == 0 || !canvas.has_pane() {
            kind = PageKind::Columns;
            count = columns::count_fitting(grid, rest, grid.full_room());
            // If the last column fits beside the state, it is saved to lead up to it.
            if count == rest.len() {
                count -= columns::count_fitting(grid, &rest[count - 1..], grid.last_room());
            }
        }
        if count == 0 {
            return None;
        }
        pages.push(picture_page(kind, start..start + count));
        start += count;
    }
}

/// Puts the caption below each picture. The other paragraphs concern the end of the step, so they go below the last
/// picture, or else on slides after it.
fn add_paragraphs(
    canvas: &Canvas,
    mut pages: Vec<Page>,
    paragraphs: &[SlideParagraph],
) -> Option<Vec<Page>> {
    let all = 0..paragraphs.len();
    let fitting = canvas.count_fitting(paragraphs, canvas.below_picture());
    for page in &mut pages {
        page.paragraphs = 0..fitting.min(1);
    }
    if fitting == all.len() {
        pages.last_mut()?.paragraphs = all;
    } else if fit_beside_state(canvas, paragraphs) {
        pages.push(text_page(PageKind::TextAndState, all));
    } else if let Some(question) = question_page(canvas, pages.last()?, paragraphs) {
        pages = add_paragraphs(canvas, pages, &paragraphs[..question.paragraphs.start])?;
        pages.push(question);
    } else {
        pages.append(&mut only_text(canvas, paragraphs)?);
    }
    Some(pages)
}

/// Returns a page that repeats the picture for a step's questions, if they fit together. The audience needs to see
/// both while it thinks.
fn question_page(canvas: &Canvas, picture: &Page, paragraphs: &[SlideParagraph]) -> Option<Page> {
    // After the caption, only questions are prominent.
    let is_prominent = |&at: &usize| matches!(paragraphs[at].prominence, Prominence::Main);
    let range = (1..paragraphs.len()).find(is_prominent)?..paragraphs.len();
    let questions = &paragraphs[range.clone()];
    if canvas.count_fitting(questions, canvas.below_picture()) == questions.len() {
        return Some(Page {
            kind: picture.kind,
            columns: picture.columns.clone(),
            paragraphs: range,
        });
    }
    fit_beside_state(canvas, questions).then(|| text_page(PageKind::TextAndState, range))
}

fn fit_beside_state(canvas: &Canvas, paragraphs: &[SlideParagraph]) -> bool {
    canvas.has_pane() && canvas.count_fitting(paragraphs, canvas.pane()) == paragraphs.len()
}

fn picture_page(kind: PageKind, columns: Range<usize>) -> Page {
    Page {
        kind,
        columns,
        paragraphs: 0..0,
    }
}

fn text_page(kind: PageKind, paragraphs: Range<usize>) -> Page {
    Page {
        kind,
        columns: 0..0,
        paragraphs,
    }
}
