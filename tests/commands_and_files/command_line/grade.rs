//! Tests `raftarium grade` on the codes that students hand in.

use super::{file, raftarium, stderr, stdout};

/// A student's solution of `tests/worlds/lessons/majority.json`.
pub(super) const CODE: &str = "run.1.AXAAj_8CBAk5AxlGaXZlIHJlcGxpY2FzLCBvbmUgbGVhZGVyDwQIMgpkEwYDBAACkE4lAgIAJwoJAtCGAwUDCgIJCgENLy4LBgMECRwdAA0KAw4MtQEAAONQAA8TAwYCDAMGAg0KHwUHAAMBeAUBMREDywDR.d0126f";

#[test]
fn codes_are_graded_whoever_wrote_the_file() {
    let exercise = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/tests/worlds/lessons/majority.json"
    );
    let grade = |codes: &str, more: &[&str]| {
        let options = ["grade", codes, "--exercise", exercise];
        raftarium(&[&options, more].concat())
    };
    let codes = file("codes.txt", &format!("Mia Müller: {CODE}\nBen\n"));
    let codes = codes.to_str().expect("UTF-8");
    let told = grade(codes, &[]);
    let lines: Vec<&str> = stdout(&told).lines().collect();
    assert_eq!(lines[0], "Mia Müller  solved at 0.559737 s with 2 actions");
    assert_eq!((lines.len(), lines[2]), (3, "1 of 2 solved it"));
    assert_eq!(told.status.code(), Some(1));

    // One student's own file is read in any encoding.
    let latin: Vec<u8> = format!("Mia Müller: {CODE}")
        .chars()
        .map(|it| u8::try_from(it).expect("it is Latin-1"))
        .collect();
    std::fs::write(codes, latin).expect("it can be written");
    let told = grade(codes, &["--csv"]);
    assert!(stdout(&told).contains("\nMia M\u{fffd}ller,yes,0.559737,2,"));
    assert_eq!(told.status.code(), Some(0));

    // A table keeps its columns.
    let table = format!("Name;ID;Code\nMia;0012;{CODE}\nBen;0013;\n");
    std::fs::write(codes, table).expect("it can be written");
    let told = grade(codes, &["--csv"]);
    let lines: Vec<&str> = stdout(&told).lines().collect();
    let head = "\u{feff}Name,ID,Code,solved,seconds,actions,why not,the same as,seed";
    let mia = format!("Mia,0012,{CODE},yes,0.559737,2,,,1");
    let ben = "Ben,0013,,no,,,there is no code in this line,,";
    assert_eq!(lines, [head, &mia, ben]);

    std::fs::write(codes, "Name,ID\nMia,12\nBen,13\n").expect("it can be written");
    let nothing = grade(codes, &[]);
    assert_eq!(nothing.status.code(), Some(2));
    assert!(stderr(&nothing).contains("there is no code in this text"));
}
