#![no_main]

#[path = "../../tests/commands_and_files/bad_input/targets/mod.rs"]
mod targets;

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    targets::scenarios(bytes);
});
