//! Reads the lists that address books and mail programs produce: vCards, and the To line of an email.

use encoding_rs::{Encoding, UTF_8};

use super::list::{Member, MemberList};
use super::problem::Fault;
use super::values::emails;

/// Returns whether the text has one of these forms.
pub fn read(text: &str, list: &mut MemberList) -> bool {
    let start = text.trim_start().lines().next().unwrap_or_default();
    let is_vcard = start.trim_end().eq_ignore_ascii_case("BEGIN:VCARD");
    let is_to_line = !is_vcard && is_to_line(text);
    if is_vcard {
        vcards(text, list);
    } else if is_to_line {
        to_line(text, list);
    }
    is_vcard || is_to_line
}

/// Whether a line has two recipients of the form `Ann <ann@example.org>`, or starts with `To:`.
fn is_to_line(text: &str) -> bool {
    let has_several = |line: &str| {
        let bracketed = line
            .split('<')
            .skip(1)
            .filter_map(|rest| rest.split_once('>'));
        bracketed
            .filter(|(inner, _)| emails(inner).next().is_some())
            .count()
            >= 2
    };
    let first = text.trim_start().lines().next().unwrap_or_default();
    // A table starts with its headings, which have no address.
    emails(first).next().is_some()
        && (without_header(first) != first || text.lines().any(has_several))
}

fn without_header(text: &str) -> &str {
    let is_header =
        |name: &str| ["to", "cc", "bcc", "para"].contains(&name.trim().to_lowercase().as_str());
    let header = text.split_once(':').filter(|(name, _)| is_header(name));
    header.map_or(text, |(_, rest)| rest)
}

/// Each recipient ends with their address, so a comma in `Lee, Ann <ann@example.org>` separates nobody.
fn to_line(text: &str, list: &mut MemberList) {
    let is_gap = |one: char| one.is_whitespace() || ",;<>\"".contains(one);
    let mut name = String::new();
    for (line, content) in (1..).zip(text.lines()) {
        let mut rest = without_header(content);
        while let Some(address) = emails(rest).next() {
            let (before, after) = rest.split_once(address).unwrap_or_default();
            name.push_str(before);
            let written = name
                .trim_matches(is_gap)
                .trim_end_matches("mailto:")
                .trim_matches(is_gap);
            let unquoted = written
                .strip_prefix('\'')
                .and_then(|inner| inner.strip_suffix('\''));
            let member = Member {
                name: unquoted.unwrap_or(written).replace("\\\"", "\""),
                email: Some(address.to_owned()),
                ..Member::default()
            };
            list.add(line, Ok(member));
            name.clear();
            rest = after;
        }
        // The rest is a mistyped address, or the start of a name that was wrapped.
        if rest.contains('@') {
            list.add(line, Err(Fault::NoWallet));
        } else {
            name.push_str(rest);
            name.push('\n');
        }
    }
    if !name.trim_matches(is_gap).is_empty() {
        list.add(text.lines().count(), Err(Fault::NoWallet));
    }
}

/// A vCard's content line, such as `item1.EMAIL;TYPE=pref:ann@example.org`.
struct Property {
    line: usize,
    /// The name and the parameters, in upper case.
    head: String,
    value: String,
}

impl Property {
    fn name(&self) -> &str {
        let name = self.head.split(';').next().unwrap_or_default();
        name.rsplit('.').next().unwrap_or_default()
    }

    /// The lowest is preferred. Only vCard 4 gives a number.
    fn preference(&self) -> u8 {
        let Some((_, rest)) = self.head.split_once("PREF") else {
            return u8::MAX;
        };
        let number = rest.split(';').next().unwrap_or_default();
        number.trim_matches(['=', '"']).parse().unwrap_or(1)
    }

    fn is_quoted_printable(&self) -> bool {
        self.head.contains("QUOTED-PRINTABLE")
    }

    /// Returns `None` if the value isn't valid in the character set that it declares, which is UTF-8 by default.
    fn decoded(&self) -> Option<String> {
        if !self.is_quoted_printable() {
            return Some(self.value.clone());
        }
        let mut parameters = self.head.split(';');
        let label = parameters.find_map(|parameter| parameter.strip_prefix("CHARSET="));
        let encoding = label.map_or(Some(UTF_8), |label| Encoding::for_label(label.as_bytes()))?;
        let bytes = decode_quoted_printable(&self.value);
        let text = encoding.decode_without_bom_handling_and_without_replacement(&bytes)?;
        Some(text.into_owned())
    }

    /// Returns the parts between unescaped semicolons.
    fn parts(&self) -> Vec<String> {
        let value = self.decoded().unwrap_or_default();
        let mut parts = Vec::new();
        let mut part = String::new();
        let mut characters = value.chars();
        while let Some(character) = characters.next() {
            match character {
                '\\' => part.extend(
                    characters
                        .next()
                        .map(|next| if next == 'n' { ' ' } else { next }),
                ),
                ';' => parts.push(std::mem::take(&mut part)),
                _ => part.push(character),
            }
        }
        parts.push(part);
        parts
    }
}

fn decode_quoted_printable(text: &str) -> Vec<u8> {
    let mut pieces = text.split('=');
    let mut bytes = pieces.next().unwrap_or_default().as_bytes().to_vec();
    for piece in pieces {
        let escape = piece.split_at_checked(2);
        let escape =
            escape.and_then(|(digits, rest)| Some((u8::from_str_radix(digits, 16).ok()?, rest)));
        let (byte, rest) = escape.unwrap_or((b'=', piece));
        bytes.push(byte);
        bytes.extend(rest.bytes());
    }
    bytes
}

/// Joins the lines that were folded.
fn properties(text: &str) -> Vec<Property> {
    let mut all: Vec<Property> = Vec::new();
    for (line, content) in (1..).zip(text.lines()) {
        match (all.last_mut(), content.strip_prefix([' ', '\t'])) {
            (Some(last), _) if last.is_quoted_printable() && last.value.ends_with('=') => {
                last.value.pop();
                last.value.push_str(content);
            }
            (Some(last), Some(rest)) => last.value.push_str(rest),
            _ => all.extend(content.split_once(':').map(|(head, value)| Property {
                line,
                head: head.trim().to_uppercase(),
                value: value.to_owned(),
            })),
        }
    }
    all
}

fn vcards(text: &str, list: &mut MemberList) {
    let properties = properties(text);
    for card in properties.chunk_by(|_, next| next.name() != "BEGIN") {
        let named = |name| card.iter().filter(move |property| property.name() == name);
        let is_group = |kind: &Property| kind.value.trim().eq_ignore_ascii_case("group");
        if named("KIND")
            .chain(named("X-ADDRESSBOOKSERVER-KIND"))
            .any(is_group)
        {
            continue;
        }
        if named("FN")
            .chain(named("N"))
            .any(|name| name.decoded().is_none())
        {
            list.add(card[0].line, Err(Fault::Encoding));
            continue;
        }
        let whole = named("FN").next().map(|name| name.parts().join(";"));
        let joined = || {
            let parts = named("N").next()?.parts();
            let given_first = [parts.get(1), parts.first()].into_iter().flatten();
            Some(
                given_first
                    .map(|part| part.trim())
                    .collect::<Vec<_>>()
                    .join(" "),
            )
        };
        let name = whole.filter(|name| !name.trim().is_empty()).or_else(joined);
        let addresses = named("EMAIL").filter(|email| !email.value.trim().is_empty());
        let email = addresses.min_by_key(|email| email.preference());
        let member = Member {
            line: card[0].line,
            name: name.unwrap_or_default(),
            email: email.map(|email| {
                email
                    .parts()
                    .concat()
                    .trim()
                    .trim_start_matches("mailto:")
                    .to_owned()
            }),
            ..Member::default()
        };
        if member.email.is_none() {
            list.keep_without_email(member.clone());
        }
        list.add(member.line, Ok(member));
    }
}
