//! Finds the texts and files in an archive's JSON while it arrives, so that each file can leave memory at once.
//!
//! The scanner only follows strings and brackets. `serde_json` validates each part, and afterwards the remainder.

use std::io::BufRead;
use std::ops::Range;

/// An archive is nested far less deeply.
const MAX_DEPTH: usize = 64;

/// A value that has just ended.
#[derive(Debug, PartialEq, Eq)]
pub enum Part {
    /// An object in `texts`.
    Text,
    /// A string in `discussion.files`, with the ID of its post.
    File(i64),
}

#[derive(Debug)]
pub struct TooDeep;

/// An object or an array that is still open.
struct Container {
    start: usize,
    /// Its key, with the quotes. Empty inside an array.
    key: Range<usize>,
}

/// All positions are offsets in `json`.
#[derive(Default)]
pub struct Scanner {
    json: Vec<u8>,
    open: Vec<Container>,
    /// The start of a string that hasn't ended yet.
    open_string: Option<usize>,
    last_string: Range<usize>,
    /// The key whose value comes next.
    key: Range<usize>,
    part_start: usize,
}

impl Scanner {
    /// Consumes `input` up to the end of the next part. Returns `None` once `input` is empty.
    pub fn next_part(&mut self, input: &mut &[u8]) -> Result<Option<Part>, TooDeep> {
        while let Some((&byte, rest)) = input.split_first() {
            let part = match self.open_string {
                Some(start) => self.continue_string(start, input),
                None => {
                    *input = rest;
                    self.read_outside_string(byte)
                }
            };
            if self.open.len() > MAX_DEPTH {
                return Err(TooDeep);
            }
            if part.is_some() {
                return Ok(part);
            }
        }
        Ok(None)
    }

    /// Returns the JSON of the part that has just ended.
    pub(super) fn part(&self) -> &[u8] {
        &self.json[self.part_start..]
    }

    pub fn replace_part(&mut self, json: &[u8]) {
        self.json.truncate(self.part_start);
        self.json.extend_from_slice(json);
        self.last_string = 0..0;
    }

    pub(super) const fn bytes_held(&self) -> usize {
        self.json.len()
    }

    pub fn into_remainder(self) -> Vec<u8> {
        self.json
    }

    fn read_outside_string(&mut self, byte: u8) -> Option<Part> {
        let start = self.json.len();
        self.json.push(byte);
        match byte {
            b'"' => self.open_string = Some(start),
            b':' => self.key = self.last_string.clone(),
            b',' => self.key = 0..0,
            b'{' | b'[' => {
                let key = std::mem::take(&mut self.key);
                self.open.push(Container { start, key });
            }
            b'}' | b']' => {
                self.key = 0..0;
                self.part_start = self.open.pop()?.start;
                return self.is_inside(br#""texts""#).then_some(Part::Text);
            }
            _ => {}
        }
        None
    }

    fn continue_string(&mut self, start: usize, input: &mut &[u8]) -> Option<Part> {
        // Reading from a slice can't fail.
        input.read_until(b'"', &mut self.json).ok()?;
        let before_quote = self.json.strip_suffix(b"\"")?.iter().rev();
        let backslashes = before_quote.take_while(|byte| **byte == b'\\').count();
        if backslashes % 2 == 1 {
            return None;
        }
        self.open_string = None;
        self.last_string = start..self.json.len();
        let key = std::mem::take(&mut self.key);
        if !self.is_inside(br#""files""#) {
            return None;
        }
        self.part_start = start;
        let post: String = serde_json::from_slice(&self.json[key]).ok()?;
        post.parse().ok().map(Part::File)
    }

    fn is_inside(&self, key: &[u8]) -> bool {
        let innermost = self.open.last();
        innermost.is_some_and(|container| self.json[container.key.clone()] == *key)
    }
}
