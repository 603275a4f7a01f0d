//! Finds the row of headings, and the columns that they name.

use super::cells::{Cursor, DELIMITERS};
use super::values::{emails, has_wallet};

/// How many lines of titles may come before the headings.
const MAX_TITLE_LINES: usize = 100;

// Headings are compared in lower case, without accents, spaces or punctuation. Earlier ones take priority.
pub const NAME: &[&str] = &[
    "name",
    "fullname",
    "membername",
    "displayname",
    "names",
    "nombrecompleto",
    "nombreyapellidos",
];
/// The headings in [`NAME`] that mean the first name if the list also has a last name.
pub const SHORT_NAME: &[&str] = &["name", "names"];
/// Used only if there is no other name column, because such a column may hold member numbers.
pub const PERSON: &[&str] = &["member", "members", "person", "miembro", "socio", "socia"];
pub const FIRST_NAME: &[&str] = &[
    "firstname",
    "givenname",
    "forename",
    "first",
    "nombre",
    "nombres",
];
pub const LAST_NAME: &[&str] = &[
    "lastname",
    "surname",
    "familyname",
    "last",
    "apellidos",
    "apellido",
    "primerapellido",
    "apellido1",
    "apellidopaterno",
];
pub const SECOND_LAST_NAME: &[&str] = &["segundoapellido", "apellido2", "apellidomaterno"];
pub const WALLET: &[&str] = &[
    "wallet",
    "wallets",
    "walletaddress",
    "passkey",
    "cartera",
    "monedero",
    "billetera",
];
/// Read as the wallet only if the column holds wallets.
pub const MAYBE_WALLET: &[&str] = &["address", "account", "key", "direccion", "cuenta"];
pub const EMAIL: &[&str] = &[
    "email",
    "emailaddress",
    "emails",
    "mail",
    "correo",
    "correoelectronico",
];
pub const STANDING: &[&str] = &["standing"];
/// Read as the standing only if the column names a contributor or an observer.
pub const MAYBE_STANDING: &[&str] = &[
    "status",
    "role",
    "type",
    "membership",
    "estado",
    "rol",
    "tipo",
];
pub const WEIGHT: &[&str] = &["fixedweight"];
/// Read as the weight only if the column holds a weight.
pub const MAYBE_WEIGHT: &[&str] = &["weight", "votes", "votingweight", "peso", "votos"];

#[derive(Debug)]
pub struct Headings<'a> {
    pub line: usize,
    pub delimiter: char,
    /// The headings as written.
    pub cells: Vec<String>,
    /// Where the rows start.
    pub body: Cursor<'a>,
}

impl<'a> Headings<'a> {
    /// Finds the first row that names a name column, and a wallet or email column.
    pub fn find(text: &'a str) -> Option<Self> {
        let mut cursor = Cursor::new(text);
        while cursor.line <= MAX_TITLE_LINES {
            let line = cursor.peek_line()?;
            let is_comment = line.starts_with("# ");
            if !is_comment && !has_wallet(line) && emails(line).next().is_none() {
                let mut tries = DELIMITERS.into_iter();
                if let Some(found) = tries.find_map(|delimiter| Self::at(cursor, delimiter)) {
                    return Some(found);
                }
            }
            cursor.skip_line();
        }
        None
    }

    fn at(mut body: Cursor<'a>, delimiter: char) -> Option<Self> {
        let (line, cells) = (body.line, body.row(delimiter).ok()?);
        let headings = Self {
            line,
            delimiter,
            cells,
            body,
        };
        let has = |kinds: &[&[&str]]| {
            kinds
                .iter()
                .any(|kind| headings.columns(kind).next().is_some())
        };
        let is_complete =
            has(&[NAME, PERSON, FIRST_NAME, LAST_NAME]) && has(&[WALLET, MAYBE_WALLET, EMAIL]);
        is_complete.then_some(headings)
    }

    /// Returns the columns that have one of these headings, the best first.
    pub fn columns(&self, headings: &[&str]) -> impl Iterator<Item = usize> {
        headings.iter().flat_map(move |heading| {
            (0..self.cells.len())
                .filter(move |column| key(&self.cells[*column]).eq(heading.chars()))
        })
    }
}

/// Reduces `E-mail *` or `Wallet (required)` to the letters that identify it.
pub fn key(heading: &str) -> impl Iterator<Item = char> {
    let heading = heading.split('(').next().unwrap_or_default();
    let letters = heading.chars().flat_map(char::to_lowercase);
    letters
        .filter(|letter| letter.is_alphanumeric())
        .map(|letter| if letter == 'ó' { 'o' } else { letter })
}
