//! Points, with two decimal places.

use serde::{Serialize, Serializer};

/// A number of points, in hundredths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Points(u32);

impl Points {
    pub(super) fn whole(points: u32) -> Self {
        Self(points.saturating_mul(100))
    }

    /// Reads a text such as `10`, `2.5` or `10,00`.
    pub(super) fn parse(text: &str) -> Option<Self> {
        let (whole, decimals) = text
            .trim()
            .split_once(['.', ','])
            .unwrap_or((text.trim(), ""));
        let is_digits = |part: &str| part.bytes().all(|byte| byte.is_ascii_digit());
        if whole.is_empty()
            || whole.len() > 6
            || decimals.len() > 2
            || !is_digits(whole)
            || !is_digits(decimals)
        {
            return None;
        }
        format!("{whole}{decimals:0<2}").parse().ok().map(Self)
    }

    /// Returns `part / all` of the points, rounded to the nearest hundredth.
    pub(super) fn share(self, part: u32, all: u32) -> Self {
        let all = u64::from(all.max(1));
        let share = (u64::from(self.0) * u64::from(part) + all / 2) / all;
        Self(u32::try_from(share).unwrap_or(u32::MAX))
    }

    /// Returns the points without trailing zeros, with a decimal point or a decimal comma.
    pub(super) fn text(self, mark: char) -> String {
        let text = format!("{}{mark}{:02}", self.0 / 100, self.0 % 100);
        text.trim_end_matches('0').trim_end_matches(mark).to_owned()
    }
}

impl Serialize for Points {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if self.0.is_multiple_of(100) {
            serializer.serialize_u32(self.0 / 100)
        } else {
            serializer.serialize_f64(f64::from(self.0) / 100.0)
        }
    }
}
