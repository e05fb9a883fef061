//! Compares results with the files that pin them. `UPDATE_PINS=1 cargo test` rewrites those files instead.

use std::fs;
use std::path::Path;

/// True if pinned results are to be rewritten instead of compared.
pub(crate) fn is_update() -> bool {
    std::env::var_os("UPDATE_PINS").is_some_and(|value| !value.is_empty() && value != "0")
}

/// Asserts that a file has this text, or gives it this text in an update. A file that has the text already is
/// never written, because Cargo would compile everything that includes it again.
#[track_caller]
pub(crate) fn assert_pinned(path: impl AsRef<Path>, now: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(path);
    let pinned = fs::read_to_string(&path).unwrap_or_default();
    if pinned == now {
        return;
    }
    if is_update() {
        return fs::write(&path, now).expect("the pinned file can be written");
    }
    let [pinned, now] = [&*pinned, now].map(|text| text.split_inclusive('\n'));
    let pairs = pinned.clone().zip(now.clone());
    let same = pairs.take_while(|(pinned, now)| pinned == now).count();
    let [pinned, now] = [pinned, now].map(|mut lines| lines.nth(same).unwrap_or_default());
    panic!(
        "{}:{}: the result has changed\npinned: {pinned:?}\n   now: {now:?}\n\
         If that is intended, run this test with UPDATE_PINS=1 and read the diff.",
        path.display(),
        same + 1
    );
}
