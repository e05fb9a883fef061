//! `xtask-xz PRESET FILE` writes a compressed copy of a wasm module to `FILE.xz`. The preset is that of xz, from 0 to 9.

#![forbid(unsafe_code)]

use std::error::Error;
use std::io::Write as _;
use std::{env, fs};

use lzma_rust2::{CheckType, XzOptions, XzWriter};

fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [preset, file] = &arguments[..] else {
        return Err("usage: xtask-xz PRESET FILE".into());
    };
    let mut options = XzOptions::with_preset(preset.parse()?);
    // The decompressor supports only CRC32, and the script's own checksum covers all the data anyway.
    options.set_check_sum_type(CheckType::Crc32);
    // Wasm instructions are byte-aligned, so tune LZMA for data without four-byte alignment.
    options.lzma_options.lc = 4;
    options.lzma_options.pb = 0;
    options.lzma_options.nice_len = 273;
    // Each reader's page keeps the whole dictionary in memory, and the shipped module fits into this one.
    options.lzma_options.dict_size = options.lzma_options.dict_size.min(4 << 20);
    let mut writer = XzWriter::new(Vec::new(), options)?;
    writer.write_all(&fs::read(file)?)?;
    Ok(fs::write(format!("{file}.xz"), writer.finish()?)?)
}
