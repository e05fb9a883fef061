//! The room that a slide leaves for a picture, in the usual kinds of deck.

/// The room below a slide's heading, in pixels of a screen that is 720 pixels high.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SlideArea {
    /// The width.
    pub width: i32,
    /// The height.
    pub height: i32,
}

impl SlideArea {
    /// A slide of 1280×720 that has only a heading and narrow margins.
    pub const FULL: Self = Self::of(1200, 600);
    /// The content placeholder of pandoc's default pptx, which has 9×3.71 of the slide's 10×5.625 inches.
    pub const POWERPOINT: Self = Self::of(1152, 475);
    /// Beamer's default frame, in which a picture gets 108×76 of 128×96 mm.
    pub const BEAMER: Self = Self::of(810, 570);
    /// Beamer with `aspectratio=169`, in which a picture gets 140×70 of 160×90 mm.
    pub const BEAMER_WIDE: Self = Self::of(1120, 560);
    /// reveal.js with its default size. The picture extends beyond the slide's 960 pixels, almost to the screen's edges.
    pub const REVEAL: Self = Self::of(1200, 540);
    /// Marp's default theme.
    pub const MARP: Self = Self::of(1120, 480);

    const SIDE_MIN: i32 = 100;
    const SIDE_MAX: i32 = 4_000;

    const fn of(width: i32, height: i32) -> Self {
        Self { width, height }
    }

    /// Returns the nearest area that can be drawn. A page may measure any size, such as 0 for a hidden slide.
    pub(super) fn clamped(self) -> Self {
        Self {
            width: self.width.clamp(Self::SIDE_MIN, Self::SIDE_MAX),
            height: self.height.clamp(Self::SIDE_MIN, Self::SIDE_MAX),
        }
    }
}

impl Default for SlideArea {
    fn default() -> Self {
        Self::FULL
    }
}
