//! Parsers for argument values. Each error names the kind of value, the input, and the expected format.

pub(crate) mod amount;
mod error;
mod voting;

use std::convert::Infallible;
use std::str::FromStr;
use std::time::Duration;

use cosmwasm_std::Coin;
use folkmoot_api::action::{Action, Ground};
use folkmoot_api::document::{Answer, DocumentKind};
use folkmoot_api::limits::MAX_WALLETS;
use folkmoot_api::msg::{Claimant, Standing};
use folkmoot_api::wallet::{Holder, Wallet};
use folkmoot_chain::is_denom;
use folkmoot_input::members::{has_email, has_full_email, split_wallets};
use folkmoot_presets::{House, Preset, UnknownPreset};
use folkmoot_rules::{AddressError, Choice, ChoiceError, ProposalId, Seconds, ethereum_account};
use folkmoot_wallets::passkey;

use self::error::invalid;
use crate::{display, input};

pub use amount::{coin, coin_or_none, coins, denom, money};
pub use error::ParseError;
pub use voting::{quorum, rule};

/// The length of an account's address, in bytes. A contract's address is longer.
const ACCOUNT_BYTES: usize = 20;

/// Hexadecimal text longer than this is treated as a passkey's public key.
const MIN_HEX_KEY: usize = 40;

/// The hint for an invalid date.
const DATE_HINT: &str = "write year, month and day, such as 2027-03-31";

/// Parses a choice, including `consent` and `object` as a sociocratic circle uses them.
pub fn choice(text: &str) -> Result<Choice, ChoiceError> {
    match text {
        "consent" => Ok(Choice::Yes),
        "object" => Ok(Choice::Block),
        "stand-aside" => Ok(Choice::StandAside),
        word => word.parse(),
    }
}

/// Parses a duration in whole seconds, such as `3d`, `12h`, `1d12h`, `30min` or `90s`.
pub fn period(text: &str) -> Result<Seconds, ParseError> {
    let whole = text.parse::<Millis>()?.0;
    if whole % 1_000 != 0 {
        return Err(invalid(
            "duration",
            text,
            "it must be a whole number of seconds",
        ));
    }
    Ok(Seconds(whole / 1_000))
}

/// Parses a duration that may include milliseconds, such as `500ms`.
pub fn duration(text: &str) -> Result<Duration, ParseError> {
    Ok(Duration::from_millis(text.parse::<Millis>()?.0))
}

/// A positive duration in milliseconds.
struct Millis(u64);

impl FromStr for Millis {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Self, ParseError> {
        let expected =
            "write numbers with units w, d, h, min, s or ms, such as 3d, 12h, 1d12h or 90s";
        let unreadable = || invalid("duration", text, expected);
        let mut rest = text;
        let mut sum: u64 = 0;
        while !rest.is_empty() {
            let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
            let (count, after) = rest.split_at_checked(digits).ok_or_else(unreadable)?;
            let letters = after.bytes().take_while(u8::is_ascii_alphabetic).count();
            let (name, after) = after.split_at_checked(letters).ok_or_else(unreadable)?;
            let unit: u64 = match name {
                "w" => 604_800_000,
                "d" => 86_400_000,
                "h" => 3_600_000,
                "min" => 60_000,
                "m" => {
                    let meant =
                        "m could mean minutes or months: write min for minutes, or 30d for a month";
                    return Err(invalid("duration", text, meant));
                }
                "s" => 1_000,
                "ms" => 1,
                _ => return Err(unreadable()),
            };
            let count: u64 = count.parse().map_err(|_| unreadable())?;
            sum = count
                .checked_mul(unit)
                .and_then(|part| sum.checked_add(part))
                .ok_or_else(|| invalid("duration", text, "it is too long"))?;
            rest = after;
        }
        match sum {
            0 if text.is_empty() => Err(unreadable()),
            0 => Err(invalid("duration", text, "it must be above 0")),
            sum => Ok(Self(sum)),
        }
    }
}

/// A latitude or longitude with either decimal mark. A comma may follow it, as in `43.06, -2.49` copied from a map.
pub fn degrees(text: &str) -> Result<f64, ParseError> {
    let number = text.trim().trim_end_matches([',', '°']);
    let number = number.replace(',', ".").replace('−', "-");
    let expected = "write a number of degrees, such as 43.06 or -2.49";
    number
        .parse()
        .map_err(|_| invalid("coordinate", text, expected))
}

/// Parses the address of an account or a contract. Upper case, as used in QR codes, is converted to lower case.
pub fn address(text: &str) -> Result<String, ParseError> {
    let expected = "write an address such as wasm1…";
    match bech32::decode(text) {
        Ok((_, bytes)) if (20..=64).contains(&bytes.len()) => Ok(text.to_ascii_lowercase()),
        Ok((_, bytes)) => Err(invalid(
            "address",
            text,
            format!(
                "{expected}; this one has {} bytes, not 20 to 64",
                bytes.len()
            ),
        )),
        Err(error) => Err(invalid("address", text, address_hint(expected, &error))),
    }
}

/// Describes the expected format, and points out a typo if only the checksum is wrong.
fn address_hint(expected: &str, error: &bech32::DecodeError) -> String {
    match error {
        bech32::DecodeError::Checksum(_) => {
            format!("{expected}; in this one a character is mistyped or missing")
        }
        _ => expected.to_owned(),
    }
}

/// Whether text is a contract's address, judging by its length.
pub fn is_contract(text: &str) -> bool {
    bech32::decode(text).is_ok_and(|(_, bytes)| bytes.len() > ACCOUNT_BYTES)
}

/// Rejects an address with another chain's prefix. Text that isn't an address is accepted.
pub fn check_prefix(text: &str, prefix: &str) -> Result<(), ParseError> {
    let found = bech32::decode(text).map(|(found, _)| found.to_lowercase());
    match found {
        Ok(found) if found != prefix => {
            let expected = format!(
                "it belongs to another chain: addresses here begin with {prefix}1, not {found}1. Ask its owner for \
                 their address on this chain. If the address is right, set FOLKMOOT_PREFIX={found}"
            );
            Err(invalid("address", text, expected))
        }
        _ => Ok(()),
    }
}

/// Returns the Unix time at which a day such as `2027-03-31` begins in the local time zone.
pub fn start_of_day(text: &str) -> Result<u64, ParseError> {
    let start = display::locale().read_date(text);
    start.ok_or_else(|| invalid("day", text, DATE_HINT))
}

/// Returns the Unix time of the first second after a day, in the local time zone.
pub fn end_of_day(text: &str) -> Result<u64, ParseError> {
    let end = display::locale().read_end_of_day(text);
    end.ok_or_else(|| invalid("day", text, DATE_HINT))
}

/// Parses a wallet: an account's address, an Ethereum address, or a passkey's compressed key. An Ethereum address in
/// mixed case must have a valid checksum.
pub fn wallet(text: &str) -> Result<Wallet, ParseError> {
    if let Some(digits) = text.strip_prefix("0x").or_else(|| text.strip_prefix("0X")) {
        return match ethereum_account(&format!("0x{digits}")) {
            Ok(account) => Ok(Wallet::Ethereum(account)),
            Err(AddressError::Malformed) => Err(invalid(
                "wallet",
                text,
                "an Ethereum address is 0x and 40 hexadecimal digits",
            )),
            Err(error) => Err(invalid("wallet", text, error.to_string())),
        };
    }
    if text.len() > MIN_HEX_KEY && text.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return passkey(text).map_err(|error| invalid("wallet", text, error.to_string()));
    }
    let expected = "write an account's address such as wasm1…, an Ethereum address 0x…, or a passkey's key 02…";
    let (_, bytes) = bech32::decode(text)
        .map_err(|error| invalid("wallet", text, address_hint(expected, &error)))?;
    if bytes.len() != ACCOUNT_BYTES {
        let found = format!(
            "it has {} bytes, but an account has {ACCOUNT_BYTES}: write group:{text}@3d for a group with its lead \
             time, or contract:{text} for another contract",
            bytes.len()
        );
        return Err(invalid("wallet", text, found));
    }
    Ok(Wallet::Cosmos(text.to_ascii_lowercase()))
}

/// Parses a seat's holder: one wallet, any of several (`A+B`), some of several (`2of:A+B+C`), a group with its lead
/// time (`group:ADDRESS@3d`), or another contract (`contract:ADDRESS`).
pub fn holder(text: &str) -> Result<Holder, ParseError> {
    if let Some(rest) = text.strip_prefix("group:") {
        let (group, lead_time) = rest.split_once('@').ok_or_else(|| {
            let expected = "add the lead time, such as group:wasm1…@3d";
            invalid("member", text, expected)
        })?;
        return Ok(Holder::Group {
            address: address(group)?,
            lead_time: period(lead_time)?,
        });
    }
    if let Some(contract) = text.strip_prefix("contract:") {
        return Ok(Holder::Contract {
            address: address(contract)?,
        });
    }
    let expected = "write the number of signatures needed and the wallets, such as 2of:A+B+C";
    let (signatures, list) =
        split_wallets(text).ok_or_else(|| invalid("member", text, expected))?;
    let wallets = list
        .into_iter()
        .map(wallet)
        .collect::<Result<Vec<_>, _>>()?;
    if wallets.len() > MAX_WALLETS || usize::from(signatures) > wallets.len() || signatures == 0 {
        let expected = format!(
            "use 1 to {MAX_WALLETS} wallets and require between one and all of them to sign, not {signatures} of {}",
            wallets.len()
        );
        return Err(invalid("member", text, expected));
    }
    Ok(Holder::Keys {
        wallets,
        signatures,
    })
}

/// Parses `NAME=HOLDER`.
pub fn member(text: &str) -> Result<(String, Holder), ParseError> {
    let expected = "write NAME=WALLET, such as Joe=wasm1…";
    let (name, rest) = text
        .split_once('=')
        .ok_or_else(|| invalid("member", text, expected))?;
    if name.trim().is_empty() {
        return Err(invalid("member", text, expected));
    }
    let holder = holder(rest.trim())?;
    Ok((seat_name(name.trim(), &holder)?, holder))
}

/// The name of any kind of member, which anyone can read on the chain.
pub fn public_name(text: &str) -> Result<String, ParseError> {
    without_email(text, has_full_email)
}

/// Like [`public_name`], but also refuses an address without its ending, such as `ann@example`, if the holder is a person.
pub fn seat_name(text: &str, holder: &Holder) -> Result<String, ParseError> {
    match holder {
        Holder::Keys { .. } => without_email(text, has_email),
        _ => public_name(text),
    }
}

fn without_email(text: &str, has_address: fn(&str) -> bool) -> Result<String, ParseError> {
    if has_address(text) {
        let expected = "names are public, so leave out the email address";
        return Err(invalid("name", text, expected));
    }
    Ok(text.to_owned())
}

/// A title, without the spaces around it. Line breaks, which come along with pasted text, become spaces.
pub fn title(text: &str) -> Result<String, Infallible> {
    let lines = text.lines().map(str::trim).filter(|line| !line.is_empty());
    Ok(lines.collect::<Vec<_>>().join(" "))
}

/// Parses a payee and an amount, such as `wasm1…:500ustake`.
pub fn payment(text: &str) -> Result<(String, Vec<Coin>), ParseError> {
    let expected = "write ADDRESS:AMOUNT, such as wasm1…:500ustake";
    let (to, amount) = text
        .split_once(':')
        .ok_or_else(|| invalid("payment", text, expected))?;
    Ok((address(to)?, coins(amount)?))
}

/// Parses a group and a proposal number, such as `wasm1…:12`.
pub fn proposal_of(text: &str) -> Result<(String, ProposalId), ParseError> {
    let expected = "write GROUP:PROPOSAL, such as wasm1…:12";
    let (group, number) = text
        .split_once(':')
        .ok_or_else(|| invalid("proposal", text, expected))?;
    let number = number
        .parse()
        .map_err(|_| invalid("proposal", text, expected))?;
    Ok((address(group)?, number))
}

/// Parses a seat number or an address.
pub fn claimant(text: &str) -> Result<Claimant, ParseError> {
    match text.parse() {
        Ok(seat) => Ok(Claimant::Seat(seat)),
        Err(_) => address(text).map(Claimant::Address),
    }
}

/// Parses a funding cycle's denomination and its end, as a date or a Unix time: `ustake@2027-03-31` or
/// `ustake@1830000000`.
pub fn cycle(text: &str) -> Result<(String, u64), ParseError> {
    let expected = "write DENOM@DAY, such as ustake@2027-03-31, or unix seconds for the day";
    let parts = text.rsplit_once('@').filter(|(denom, _)| is_denom(denom));
    let (denom, end) = parts.ok_or_else(|| invalid("cycle", text, expected))?;
    let ends_at = end.parse().ok().or_else(|| start_of_day(end).ok());
    let ends_at = ends_at.ok_or_else(|| invalid("cycle", text, expected))?;
    let denom = display::locale().denom_called(denom).unwrap_or(denom);
    Ok((denom.to_owned(), ends_at))
}

/// Parses a kind of document: one of the three built-in kinds, or any other name.
pub fn document(text: &str) -> Result<DocumentKind, ParseError> {
    let expected = "write purpose, requirements, cell-state, or another document's name";
    match text {
        "" => Err(invalid("document", text, expected)),
        "cell-state" => Ok(DocumentKind::CellState),
        text => Ok(DocumentKind::of_key(text)),
    }
}

/// Parses an answer in a cell-state document, written as `REQUIREMENT=AGREEMENT`.
pub fn answer(text: &str) -> Result<Answer, ParseError> {
    let expected = "write REQUIREMENT=AGREEMENT, such as 3=hours";
    let parts = text.split_once('=').filter(|(requirement, agreement)| {
        !requirement.trim().is_empty() && !agreement.trim().is_empty()
    });
    let (requirement, agreement) = parts.ok_or_else(|| invalid("answer", text, expected))?;
    Ok(Answer {
        requirement: requirement.trim().to_owned(),
        agreement: agreement.trim().to_owned(),
    })
}

/// Parses the name of a charter preset, or of a rule to use for everything. Hyphens and underscores are
/// interchangeable.
pub fn preset(text: &str) -> Result<Preset, UnknownPreset> {
    text.parse()
}

/// Parses an oversight group's address and its maximum response time, such as `wasm1…@7d`.
pub fn house(text: &str) -> Result<House, ParseError> {
    let expected = "write ADDRESS@RESPONSE-TIME, such as wasm1…@7d";
    let (contract, time) = text
        .split_once('@')
        .ok_or_else(|| invalid("oversight group", text, expected))?;
    Ok(House {
        address: address(contract)?,
        response_time: period(time)?,
    })
}

/// Parses the ground for a veto. Hyphens and underscores are interchangeable.
pub fn ground(text: &str) -> Result<Ground, ParseError> {
    let grounds = [
        Ground::MisalignedWithPurpose,
        Ground::BreachOfAgreement,
        Ground::CaptureOrMalice,
    ];
    let word = text.replace('-', "_");
    let found = grounds.into_iter().find(|ground| ground.as_str() == word);
    found.ok_or_else(|| {
        let names = grounds.map(|ground| ground.as_str().replace('_', "-"));
        invalid("ground", text, format!("choose from {}", names.join(", ")))
    })
}

/// Parses `core`, `contributor` or `observer`.
pub fn standing(text: &str) -> Result<Standing, ParseError> {
    let standings = [Standing::Core, Standing::Contributor, Standing::Observer];
    let found = standings.into_iter().find(|one| one.as_str() == text);
    found.ok_or_else(|| {
        let names = standings.map(|one| one.as_str());
        invalid(
            "standing",
            text,
            format!("choose from {}", names.join(", ")),
        )
    })
}

/// Parses an action in the contract's JSON format.
pub fn action(text: &str) -> Result<Action, ParseError> {
    input::parse_json(text).map_err(|error| invalid("action", text, error.to_string()))
}
