//! Reads what people type, paste and save. The command line, the web app and the servers all use these readers.
//!
//! Each reader accepts every spelling that has one meaning. It refuses ambiguous input, and says where the problem is.

mod amount;
pub mod blt;
mod clean;
pub mod document;
mod file;
mod fold;
mod hidden;
pub mod members;
pub mod statement;
mod workbook;
mod xml;

pub use amount::{AmountError, AmountFormat, currencies_of_symbol};
pub use clean::clean;
pub use file::{DecodeError, decode, read_file};
pub use workbook::WorkbookError;

/// Whether a line opens or closes a Markdown code block, which is often copied along with its content.
fn is_code_fence(line: &str) -> bool {
    let language = line.trim().strip_prefix("```");
    language.is_some_and(|language| language.bytes().all(|byte| byte.is_ascii_lowercase()))
}
