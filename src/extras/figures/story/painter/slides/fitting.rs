//! Makes one step fit its slides, and words the warning if that costs legibility.
//!
//! A *scene* is a step, before or after its questions are answered. A *zoom* says how large it is drawn. The first of
//! these ways that works is taken:
//!
//! 1. The scene has the zoom that the whole story shares, on several slides if the deck allows that.
//! 2. It shrinks, by less than a third.
//! 3. It shows only the logs, says so, and shrinks as far as it must. Legible logs are worth more than illegible messages.
//!
//! A question adds one slide. So it shrinks a little rather than leave its picture. Its answer shows only the logs rather
//! than shrink, or play the step again on several slides.

use std::slice;

use raftarium_sentence::{Text, sentence};

use super::SlidePaging;
use super::scene::Scene;
use super::zoom::{LEGIBLE_PIXELS, Ruler, Zoom};
use crate::story::painter::StoryView;
use crate::story::painter::content::PictureSource;
use crate::story::painter::layout::slide::canvas::Canvas;
use crate::story::painter::layout::slide::pages::{Page, PageKind};

/// A scene keeps its messages if it fits at this share of the story's size.
const SHRUNK_PERCENT_MIN: i32 = 70;
/// A question stays below its messages if both fit at this share of the story's size.
const QUESTION_PERCENT_MIN: i32 = 85;
/// Labels of this size are so nearly legible that a warning would only hide the serious ones.
const TOLERATED_PIXELS: i32 = 19;

/// Fits the scenes of one story.
pub(super) struct Fitter<'a> {
    pub ruler: &'a Ruler,
    pub shared: Zoom,
}

/// A way in which a scene fits.
pub(super) struct Fit {
    pub canvas: Canvas,
    /// The plan of each slide.
    pub pages: Vec<Page>,
    label_pixels: i32,
    view: StoryView,
}

impl Fitter<'_> {
    /// Returns the best way to show a scene, or `None` if its text fits at no size.
    pub(super) fn fit(&self, source: &PictureSource, scene: &mut Scene) -> Option<Fit> {
        let pixels_min = self.expected_pixels() * SHRUNK_PERCENT_MIN / 100;
        if scene.hidden_messages.is_some() {
            return self.fit_answer(source, scene, pixels_min.max(1));
        }
        if scene.is_unanswered
            && let Some(fit) = self.fit_question(scene)
        {
            return Some(fit);
        }
        let complete = self.largest_fit(scene, self.ruler.view, pixels_min.max(1));
        if complete.is_none() && self.ruler.view == StoryView::Lifelines {
            scene.admit_missing_messages(source);
        }
        complete.or_else(|| self.largest_fit(scene, StoryView::Logs, 1))
    }

    /// Returns the warning about all slides, if even the shared zoom is too small.
    pub(super) fn story_warning(&self) -> Option<Text> {
        let pixels = self.shared.label_pixels;
        (pixels < TOLERATED_PIXELS).then(|| sentence!(slides_small, pixels))
    }

    /// Returns the warning about a scene that fares worse than the rest of the story.
    pub(super) fn scene_warning(&self, scene: &Scene, fit: &Fit) -> Option<Text> {
        let step = scene.step + 1;
        if fit.view != self.ruler.view && scene.hidden_messages.is_none() {
            Some(sentence!(slide_without_messages, step))
        } else if fit.label_pixels < self.expected_pixels().min(TOLERATED_PIXELS) {
            Some(sentence!(slide_shrunk, step, pixels = fit.label_pixels))
        } else {
            None
        }
    }

    /// Returns a way in which the question needs no slide of its own.
    fn fit_question(&self, scene: &Scene) -> Option<Fit> {
        let pixels_min = self.expected_pixels() * QUESTION_PERCENT_MIN / 100;
        let is_together = |pages: &[Page]| match pages {
            [.., last] if pages.len() > 1 => {
                last.kind == PageKind::ColumnsAndState && last.paragraphs.start == 0
            }
            _ => true,
        };
        self.largest_fit_where(scene, self.ruler.view, pixels_min.max(1), is_together)
    }

    /// Returns a single slide, unless the step has too many answers for one.
    fn fit_answer(
        &self,
        source: &PictureSource,
        scene: &mut Scene,
        pixels_min: i32,
    ) -> Option<Fit> {
        let is_single = |pages: &[Page]| pages.len() == 1;
        if self.ruler.view == StoryView::Lifelines {
            let complete =
                self.largest_fit_where(scene, self.ruler.view, self.expected_pixels(), is_single);
            if complete.is_some() {
                return complete;
            }
            scene.admit_hidden_messages(source);
        }
        self.largest_fit_where(scene, StoryView::Logs, pixels_min, is_single)
            .or_else(|| self.largest_fit(scene, StoryView::Logs, 1))
    }

    fn expected_pixels(&self) -> i32 {
        self.shared.label_pixels.min(LEGIBLE_PIXELS)
    }

    fn largest_fit(&self, scene: &Scene, view: StoryView, pixels_min: i32) -> Option<Fit> {
        self.largest_fit_where(scene, view, pixels_min, |_| true)
    }

    fn largest_fit_where(
        &self,
        scene: &Scene,
        view: StoryView,
        pixels_min: i32,
        accepts: fn(&[Page]) -> bool,
    ) -> Option<Fit> {
        let fit_at = |zoom| {
            self.fit_at(scene, view, zoom)
                .filter(|fit| accepts(&fit.pages))
        };
        if let Some(fit) = fit_at(self.shared) {
            return Some(fit);
        }
        for pixels in (pixels_min..=self.shared.label_pixels).rev() {
            let zoom = Zoom::tight(pixels);
            if let Some(fit) = fit_at(zoom) {
                let higher = self.ruler.stretched(zoom, slice::from_ref(scene));
                return fit_at(higher).or(Some(fit));
            }
        }
        None
    }

    fn fit_at(&self, scene: &Scene, view: StoryView, zoom: Zoom) -> Option<Fit> {
        let canvas = self.ruler.canvas(zoom);
        let pages = scene.pages(&canvas, view)?;
        // The sentence about missing messages must stay with the picture that lacks them.
        let may_split = self.ruler.paging == SlidePaging::Split && !scene.has_trace;
        if !may_split && pages.len() > 1 {
            return None;
        }
        Some(Fit {
            canvas,
            pages,
            label_pixels: zoom.label_pixels,
            view,
        })
    }
}
