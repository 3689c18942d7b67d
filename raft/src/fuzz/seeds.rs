//! Real messages for the fuzz targets to begin with: the pinned ones, which a test compares with today's encoders.

use bytes::{BufMut, BytesMut};

use crate::peers::frame::{kind, put_frame};

/// A target's name and a message in hexadecimal on each line.
const PINNED: &str = include_str!("../peers/protocol-1.txt");

fn parse(line: &str) -> Option<(&str, Vec<u8>)> {
    let (target, hex) = line.split_once(' ')?;
    let bytes = (0..hex.len()).step_by(2).map(|at| u8::from_str_radix(hex.get(at..at + 2)?, 16).ok());
    Some((target, bytes.collect::<Option<_>>()?))
}

/// Everything, by target.
pub(super) fn all() -> Vec<(&'static str, Vec<u8>)> {
    let mut all: Vec<_> =
        PINNED.lines().map(|line| parse(line).unwrap_or_else(|| panic!("malformed: {line}"))).collect();
    // The first byte of a message says which kind it is, and 0 is a question.
    let asks = all.iter().filter(|(target, _)| *target == "messages").filter_map(|(_, bytes)| bytes.strip_prefix(&[0]));
    let mut frames = BytesMut::new();
    for (number, ask) in (0_u64..).zip(asks) {
        put_frame(&mut frames, kind::ASK, |frame| {
            frame.put_u64_le(number);
            frame.put_slice(ask);
        });
    }
    // Part and bound come first.
    all.push(("frames", [&[4, 200][..], &frames].concat()));
    all.push(("frames", [&[0, 1][..], &frames].concat()));
    all.push(("frames", vec![1, 255, 255, 255, 255, 3, 1, 2]));
    all
}
