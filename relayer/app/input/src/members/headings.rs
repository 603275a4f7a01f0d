//! Finds the row of headings, and the columns that they name.

use super::cells::{Cursor, DELIMITERS, is_blank};
use super::problem::Column;
use super::values::{emails, has_wallet};
use crate::fold;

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
    "yourname",
    "contactname",
    "nomcomplet",
    "nometprenom",
    "vollstandigername",
    "nomecompleto",
    "nom",
    "naam",
    "namn",
    "navn",
];
/// The headings in [`NAME`] that mean the first name beside a last name, and the last name beside a first name.
pub(crate) const SHORT_NAME: &[&str] = &["name", "names", "nom", "naam", "namn", "navn"];
/// Used only if there is no other name column, because such a column may hold member numbers.
pub const PERSON: &[&str] = &[
    "member", "members", "person", "miembro", "socio", "socia", "mitglied", "membre", "adherent",
    "username", "contact",
];
pub(crate) const FIRST_NAME: &[&str] = &[
    "firstname",
    "givenname",
    "forename",
    "first",
    "nombre",
    "nombres",
    "firstnames",
    "givennames",
    "forenames",
    "fname",
    "vorname",
    "prenom",
    "voornaam",
    "nome",
    "fornamn",
    "fornavn",
    "etunimi",
    "imie",
    "jmeno",
];
/// The `van der` of a Dutch surname.
pub(crate) const SURNAME_PREFIX: &[&str] = &["tussenvoegsel", "tussenvoegsels"];
pub(crate) const LAST_NAME: &[&str] = &[
    "lastname",
    "surname",
    "familyname",
    "last",
    "apellidos",
    "apellido",
    "primerapellido",
    "apellido1",
    "apellidopaterno",
    "lname",
    "nachname",
    "familienname",
    "nomdefamille",
    "achternaam",
    "cognome",
    "cognoms",
    "sobrenome",
    "apelido",
    "efternamn",
    "etternavn",
    "efternavn",
    "sukunimi",
    "nazwisko",
    "prijmeni",
];
pub(crate) const SECOND_LAST_NAME: &[&str] = &["segundoapellido", "apellido2", "apellidomaterno"];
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
pub(crate) const MAYBE_WALLET: &[&str] = &["address", "account", "key", "direccion", "cuenta"];
pub const EMAIL: &[&str] = &[
    "email",
    "emailaddress",
    "emails",
    "mail",
    "correo",
    "correoelectronico",
    "courriel",
    "emailadresse",
    "adresseemail",
    "emailadres",
    "epost",
];
pub(crate) const STANDING: &[&str] = &["standing"];
/// Read as the standing only if the column names a contributor or an observer.
pub(crate) const MAYBE_STANDING: &[&str] = &[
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
pub(crate) const MAYBE_WEIGHT: &[&str] = &["weight", "votes", "votingweight", "peso", "votos"];

#[derive(Debug)]
pub struct Headings<'a> {
    pub line: usize,
    pub delimiter: char,
    /// The headings as written.
    pub cells: Vec<String>,
    keys: Vec<String>,
    /// Where the rows start.
    pub body: Cursor<'a>,
}

impl<'a> Headings<'a> {
    /// Finds the first row that names a name column, and a wallet or email column.
    pub fn find(text: &'a str) -> Option<Self> {
        Self::search(text, |headings| {
            headings.has(&[WALLET, MAYBE_WALLET, EMAIL])
        })
    }

    /// Finds the first row that names a name column, in a list that has no addresses.
    pub(crate) fn of_names(text: &'a str) -> Option<Self> {
        // A title such as `Members, 2027` has a known word too.
        let is_sure = |headings: &Self| {
            headings.has(&[NAME, FIRST_NAME, LAST_NAME]) && headings.spans_table()
        };
        let is_wide = |headings: &Self| headings.filled() > 1;
        Self::search(text, |found| is_wide(found) && is_sure(found))
            .or_else(|| Self::search(text, |found| is_wide(found) && found.spans_table()))
            .or_else(|| Self::search(text, is_wide))
            .or_else(|| Self::search(text, is_sure))
            .or_else(|| Self::search(text, |_| true))
    }

    fn filled(&self) -> usize {
        self.cells.iter().filter(|cell| !cell.is_empty()).count()
    }

    /// Whether the next row that has content is no wider.
    fn spans_table(&self) -> bool {
        let mut body = self.body;
        while body.peek_line().is_some_and(is_blank) {
            body.skip_line();
        }
        let next = body.row(self.delimiter).unwrap_or_default();
        next.iter().filter(|cell| !cell.is_empty()).count() <= self.filled()
    }

    /// False if only its position suggests that the row holds the headings.
    pub(crate) fn are_recognised(&self) -> bool {
        self.has(&[NAME, PERSON, FIRST_NAME, LAST_NAME, EMAIL])
    }

    /// Returns empty headings for a table whose first person is in this row.
    pub(crate) fn as_person(&self, text: &'a str) -> Self {
        let mut body = Cursor::new(text);
        while body.line < self.line {
            body.skip_line();
        }
        Self::new(self.line, self.delimiter, Vec::new(), body)
    }

    fn search(text: &'a str, is_wanted: impl Fn(&Self) -> bool) -> Option<Self> {
        let mut cursor = Cursor::new(text);
        while cursor.line <= MAX_TITLE_LINES {
            let line = cursor.peek_line()?;
            let is_comment = line.starts_with("# ");
            if !is_comment && !has_wallet(line) && emails(line).next().is_none() {
                let mut tries = DELIMITERS.into_iter();
                if let Some(found) =
                    tries.find_map(|delimiter| Self::at(cursor, delimiter).filter(&is_wanted))
                {
                    return Some(found);
                }
            }
            cursor.skip_line();
        }
        None
    }

    pub fn new(line: usize, delimiter: char, cells: Vec<String>, body: Cursor<'a>) -> Self {
        Self {
            line,
            delimiter,
            keys: cells.iter().map(|cell| key(cell)).collect(),
            cells,
            body,
        }
    }

    fn at(mut body: Cursor<'a>, delimiter: char) -> Option<Self> {
        let (line, cells) = (body.line, body.row(delimiter).ok()?);
        let headings = Self::new(line, delimiter, cells, body);
        headings
            .has(&[NAME, PERSON, FIRST_NAME, LAST_NAME])
            .then_some(headings)
    }

    fn has(&self, kinds: &[&[&str]]) -> bool {
        kinds.iter().any(|kind| self.columns(kind).next().is_some())
    }

    pub fn name_of(&self, column: usize) -> Column {
        match self.cells.get(column) {
            Some(heading) if !heading.is_empty() => Column::Heading(heading.clone()),
            _ => Column::Number(column + 1),
        }
    }

    /// Finds the headings of a table of email addresses, in any language: the row above the first address.
    pub(crate) fn above_addresses(text: &'a str) -> Option<Self> {
        let (first, delimiter, width) = first_address(text)?;
        let mut cursor = Cursor::new(text);
        let mut found: Option<Self> = None;
        while cursor.line < first.line {
            let mut body = cursor;
            let cells = body.row(delimiter).unwrap_or_default();
            let filled = |cells: &[String]| cells.iter().filter(|cell| !cell.is_empty()).count();
            // A member without an address leaves a cell empty, and so has fewer than the headings.
            let best = found.as_ref().map_or(0, |found| filled(&found.cells));
            let is_other =
                cursor.rest.starts_with("# ") || cells.iter().any(|cell| cell.contains('@'));
            if filled(&cells) >= width && filled(&cells) > best && !is_other {
                found = Some(Self::new(cursor.line, delimiter, cells, body));
            }
            cursor.skip_line();
        }
        found
    }

    /// Gives empty headings to a table that starts with its first member.
    pub fn absent(text: &'a str) -> Option<Self> {
        let (_, delimiter, _) = first_address(text)?;
        Some(Self::new(0, delimiter, Vec::new(), Cursor::new(text)))
    }

    /// Returns the columns that have one of these headings, the best first.
    pub fn columns(&self, headings: &[&str]) -> impl Iterator<Item = usize> {
        headings.iter().flat_map(move |heading| {
            (0..self.cells.len()).filter(move |column| self.keys[*column] == *heading)
        })
    }
}

/// Returns the first row that has an email address as a whole cell, its delimiter, and how many cells it fills.
fn first_address(text: &str) -> Option<(Cursor<'_>, char, usize)> {
    let mut cursor = Cursor::new(text);
    while cursor.line <= MAX_TITLE_LINES {
        cursor.peek_line()?;
        for delimiter in DELIMITERS {
            let mut row = cursor;
            let mut cells = row.row(delimiter).unwrap_or_default();
            cells.retain(|cell| !cell.is_empty());
            let is_address = |cell: &String| emails(cell).next() == Some(cell);
            if cells.len() >= 2 && cells.iter().any(is_address) {
                return Some((cursor, delimiter, cells.len()));
            }
        }
        cursor.skip_line();
    }
    None
}

/// Reduces `E-mail *` or `Wallet (required)` to the letters that identify it.
fn key(heading: &str) -> String {
    fold::key(heading.split('(').next().unwrap_or_default())
}
