//! Reads records in postcard's format, including those from earlier versions of the code, which lack the newer fields.

use core::str;

use crate::{DecodeError, Names, Version};

/// A cursor over a record's bytes.
pub(crate) struct Record<'a> {
    all: &'a [u8],
    rest: &'a [u8],
    version: Version,
}

/// Returns the error for a record that is corrupt or has another type.
fn unreadable() -> DecodeError {
    DecodeError::new("a record that this version can't read")
}

impl<'a> Record<'a> {
    pub(crate) const fn of(bytes: &'a [u8], version: Version) -> Self {
        Self {
            all: bytes,
            rest: bytes,
            version,
        }
    }

    /// Formats the current byte offset.
    pub(crate) fn place(&self) -> String {
        let read = self.all.len().saturating_sub(self.rest.len());
        ["byte ", &read.to_string()].concat()
    }

    /// Returns true if the record contains the fields that were added in version `since`.
    pub(crate) const fn has(&self, since: Version) -> bool {
        since <= self.version
    }

    pub(crate) fn end(&self) -> Result<(), DecodeError> {
        match self.rest {
            [] => Ok(()),
            _ => Err(unreadable()),
        }
    }

    fn slice(&mut self) -> Result<&'a [u8], DecodeError> {
        let length = self.items()?;
        let (bytes, rest) = self.rest.split_at_checked(length).ok_or_else(unreadable)?;
        self.rest = rest;
        Ok(bytes)
    }

    pub(crate) fn boolean(&mut self) -> Result<bool, DecodeError> {
        match self.byte()? {
            0 => Ok(false),
            1 => Ok(true),
            _ => Err(unreadable()),
        }
    }

    /// Returns 0 past the end of the record, because trailing zeros aren't stored.
    pub(crate) fn byte(&mut self) -> Result<u8, DecodeError> {
        let Some((byte, rest)) = self.rest.split_first() else {
            return Ok(0);
        };
        self.rest = rest;
        Ok(*byte)
    }

    pub(crate) fn unsigned(&mut self) -> Result<u64, DecodeError> {
        u64::try_from(self.wide()?).map_err(|_| unreadable())
    }

    /// Reads an LEB128 varint. Overlong encodings are rejected, so each number has exactly one form.
    pub(crate) fn wide(&mut self) -> Result<u128, DecodeError> {
        let mut number = 0;
        for shift in (0..u128::BITS).step_by(7) {
            let byte = self.byte()?;
            let part = u128::from(byte & 0x7f);
            let there = part.wrapping_shl(shift);
            if there.wrapping_shr(shift) != part || (byte == 0 && shift > 0) {
                break;
            }
            number |= there;
            if byte < 0x80 {
                return Ok(number);
            }
        }
        Err(unreadable())
    }

    pub(crate) fn text(&mut self) -> Result<String, DecodeError> {
        let text = str::from_utf8(self.slice()?).map_err(|_| unreadable())?;
        Ok(text.to_owned())
    }

    pub(crate) fn bytes(&mut self) -> Result<Vec<u8>, DecodeError> {
        self.slice().map(<[u8]>::to_vec)
    }

    pub(crate) fn nothing(&mut self) -> Result<(), DecodeError> {
        Ok(())
    }

    pub(crate) fn some(&mut self) -> Result<bool, DecodeError> {
        self.boolean()
    }

    /// Reads a length. Each item takes at least one byte, so the length can't exceed the remaining bytes.
    pub(crate) fn items(&mut self) -> Result<usize, DecodeError> {
        let length = self.small()?;
        if length <= self.rest.len() {
            return Ok(length);
        }
        Err(unreadable())
    }

    fn small(&mut self) -> Result<usize, DecodeError> {
        usize::try_from(self.unsigned()?).map_err(|_| unreadable())
    }

    pub(crate) fn tuple(&mut self, _: usize) -> Result<(), DecodeError> {
        Ok(())
    }

    pub(crate) fn fields(&mut self, _: Names) -> Result<(), DecodeError> {
        Ok(())
    }

    pub(crate) fn variant(&mut self, names: Names) -> Result<usize, DecodeError> {
        let place = self.small()?;
        if place < names.len() {
            return Ok(place);
        }
        Err(unreadable())
    }
}
