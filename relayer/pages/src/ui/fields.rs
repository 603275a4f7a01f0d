//! Typed form fields. Each method adds a field to the form and returns its parsed value.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::wallet::Wallet;
use folkmoot_input::members::{has_email, has_full_email};
use folkmoot_journal::Group;
use folkmoot_rules::{Seconds, visible};
use folkmoot_services::books::first_day_of_dues;
use folkmoot_words::{Words, say};

use super::{Control, Form, Layout};
use crate::request::{FILE, KEPT_FILE, RequestContext};

/// The most addresses that a field suggests.
pub(super) const MAX_SUGGESTED: usize = 200;
/// The longest period that a charter can have.
const MAX_DAYS: u64 = 366;

/// Returns the error for a text that isn't a whole number within these limits.
pub(crate) fn number_fault(words: &Words, least: u64, most: u64) -> String {
    if least == most {
        say!(words, "fault-only-number", number = least)
    } else {
        say!(words, "fault-number", least = least, most = most)
    }
}

impl Form<'_> {
    /// A single line of at most `limit` bytes.
    pub(crate) fn line(&mut self, name: &'static str, limit: usize) -> Option<String> {
        self.written(name, Control::Line(Vec::new()), limit)
    }

    /// A password, exactly as it was typed. Its name must end in `password`, so that an unsent form is stored without it.
    pub(crate) fn password(&mut self, name: &'static str) -> Option<String> {
        self.field(name, Control::Password, |_| Ok(()));
        let typed = self.values().get(name).cloned();
        typed.filter(|password| !password.is_empty())
    }

    /// A member's name, which anyone can read on the chain.
    pub(crate) fn member_name(&mut self) -> Option<String> {
        self.public_name(has_email)
    }

    /// The name of a member group, which may be something like `bikes@work`.
    pub(crate) fn member_group_name(&mut self) -> Option<String> {
        self.public_name(has_full_email)
    }

    fn public_name(&mut self, has_address: fn(&str) -> bool) -> Option<String> {
        let name = self.line("name", MAX_NAME)?;
        if has_address(&name) {
            self.add_error("name", say!(self.req.words, "fault-email-in-name"));
            return None;
        }
        Some(name)
    }

    /// A text area of at most `limit` bytes.
    pub(crate) fn lines(&mut self, name: &'static str, limit: usize) -> Option<String> {
        self.written(name, Control::Area, limit)
    }

    /// A file upload. Returns the file's name; the request context has its content.
    pub(crate) fn file(&mut self, limit: usize) -> Option<String> {
        let name = self.written(FILE, Control::File, limit);
        if self.req.file.is_empty() && !self.req.form_value(KEPT_FILE).is_empty() {
            self.replace_error(FILE, self.req.t("fault-file-expired"));
        }
        name
    }

    /// Returns the reference to the file that this form has accepted, or an empty text.
    pub(super) fn kept_file(&self) -> &str {
        if self.is_in_use() && self.error_of(FILE).is_empty() {
            self.raw(KEPT_FILE)
        } else {
            ""
        }
    }

    /// A text area with one item per line. `read` also receives the earlier items. Errors are reported per line.
    pub(crate) fn rows<T>(
        &mut self,
        name: &'static str,
        count: RangeInclusive<usize>,
        read: impl Fn(&str, &[T]) -> Result<T, String>,
    ) -> Option<Vec<T>> {
        let words = &self.req.words;
        self.field(name, Control::Area, |text| {
            let rows = (1_usize..).zip(text.lines().map(str::trim));
            let rows: Vec<_> = rows.filter(|(_, line)| !line.is_empty()).collect();
            if !count.contains(&rows.len()) {
                return Err(say!(
                    words,
                    "fault-row-count",
                    least = count.start(),
                    most = count.end(),
                    count = rows.len()
                ));
            }
            let (mut all, mut errors) = (Vec::new(), Vec::new());
            for (row, line) in rows {
                match read(line, &all) {
                    Ok(one) => all.push(one),
                    Err(error) => {
                        let line = words.quoted(&line.replace('\t', " "));
                        errors.push(say!(
                            words,
                            "fault-in-row",
                            row = row,
                            line = line,
                            fault = error
                        ));
                    }
                }
            }
            if errors.is_empty() {
                Ok(all)
            } else {
                Err(errors.join("\n"))
            }
        })
    }

    fn written(&mut self, name: &'static str, control: Control, limit: usize) -> Option<String> {
        let (words, has_lines) = (&self.req.words, matches!(control, Control::Area));
        self.field(name, control, |text| {
            if let Some(fault) = words.length_fault(text, limit) {
                return Err(fault);
            }
            match text
                .chars()
                .zip(visible(text, has_lines).chars())
                .position(|(typed, seen)| typed != seen)
            {
                Some(place) => Err(say!(words, "fault-unseen", place = place + 1)),
                None => Ok(text.to_owned()),
            }
        })
    }

    /// A choice among options, each given as its result, its form value and its label.
    pub(crate) fn choice<T>(
        &mut self,
        name: &'static str,
        options: impl IntoIterator<Item = (T, String, String)>,
    ) -> Option<T> {
        let (things, options): (Vec<T>, Vec<_>) = options
            .into_iter()
            .map(|(thing, value, label)| (thing, (value, label)))
            .unzip();
        let place = options
            .iter()
            .position(|(value, _)| value == self.raw(name));
        let words = &self.req.words;
        let chosen = place.and_then(|place| things.into_iter().nth(place));
        self.field(name, Control::Choice(options), |_| {
            chosen.ok_or_else(|| say!(words, "fault-choice"))
        })
    }

    /// A choice among enum values, labelled with the messages `{name}-{word}`.
    pub(crate) fn term<T: Copy>(
        &mut self,
        name: &'static str,
        all: &[T],
        word: fn(T) -> &'static str,
    ) -> Option<T> {
        let words = &self.req.words;
        self.choice(
            name,
            all.iter()
                .map(|one| (*one, word(*one).to_owned(), words.term(name, word(*one)))),
        )
    }

    /// A choice among names that members or presets wrote.
    pub(crate) fn name_among<'a>(
        &mut self,
        name: &'static str,
        all: impl IntoIterator<Item = &'a str>,
    ) -> Option<String> {
        let words = &self.req.words;
        self.choice(
            name,
            all.into_iter()
                .map(|one| (one.to_owned(), one.to_owned(), words.preset_label(one))),
        )
    }

    pub(crate) fn number(&mut self, name: &'static str, range: RangeInclusive<u64>) -> Option<u64> {
        let error = number_fault(&self.req.words, *range.start(), *range.end());
        self.field(name, Control::Number, |text| {
            text.parse()
                .ok()
                .filter(|number| range.contains(number))
                .ok_or(error)
        })
    }

    pub(crate) fn days(&mut self, name: &'static str) -> Option<Seconds> {
        Some(Seconds::days(
            self.number(name, 1..=MAX_DAYS)?.try_into().ok()?,
        ))
    }

    /// A date within the next year. Returns the start of that day in Unix seconds.
    pub(crate) fn date(&mut self, name: &'static str) -> Option<u64> {
        self.instant(name, Control::Date)
    }

    /// Reads the field `dues-from` as a day such as `2027-01-01`.
    pub(crate) fn first_day_of_dues(&mut self) -> Option<String> {
        let cx = self.req.services();
        let day = self.field("dues-from", Control::Date, |typed| {
            first_day_of_dues(cx, typed)
        });
        day.map(|day| day.to_string())
    }

    /// The last second of a day within the next year, so that a period includes the day and is shown with its date.
    pub(crate) fn last_day(&mut self, name: &'static str) -> Option<u64> {
        self.within_a_year(name, Control::Date, |words, text| {
            if text.contains(':') {
                return words.read_date(text);
            }
            words.read_end_of_day(text)?.checked_sub(1)
        })
    }

    /// A time within the next year, in Unix seconds.
    pub(crate) fn instant(&mut self, name: &'static str, control: Control) -> Option<u64> {
        self.within_a_year(name, control, Words::read_date)
    }

    fn within_a_year(
        &mut self,
        name: &'static str,
        control: Control,
        read: fn(&Words, &str) -> Option<u64>,
    ) -> Option<u64> {
        let (words, now) = (&self.req.words, self.req.now());
        let last = now + MAX_DAYS * Seconds::days(1).0;
        let error = say!(
            words,
            "fault-date",
            first = words.full_moment(now),
            last = words.full_moment(last)
        );
        self.field(name, control, |text| {
            read(words, text)
                .filter(|at| (now + 1..=last).contains(at))
                .ok_or(error)
        })
    }

    /// A choice among the [denominations](Self::denoms) of the group.
    pub(crate) fn denom(&mut self, group: &Group) -> Option<String> {
        let (words, books) = (&self.req.words, self.req.books_denom(group));
        let held = group
            .state
            .treasury
            .sums
            .first()
            .map(|sum| sum.balance.denom.clone());
        self.preset(
            "denom",
            books
                .or(held)
                .unwrap_or_else(|| self.req.usual_denom(group)),
        );
        let all = Self::denoms(self.req, group).into_iter();
        self.choice(
            "denom",
            all.map(|denom| (denom.clone(), denom.clone(), words.denomination(&denom))),
        )
    }

    /// Returns the group's usual denomination, and those that it holds or has moved.
    fn denoms(req: &RequestContext, group: &Group) -> BTreeSet<String> {
        let held = group.state.treasury.sums.iter();
        let moved = group.history.latest_movements().map(|one| &one.coin.denom);
        let all: BTreeSet<_> = held.map(|sum| &sum.balance.denom).chain(moved).collect();
        all.into_iter()
            .cloned()
            .chain([req.usual_denom(group)])
            .collect()
    }

    pub(crate) fn coin(&mut self, group: &Group) -> Option<Coin> {
        self.coin_in("amount", group)
    }

    /// An optional amount to send along. The field is left out if the group has only books.
    pub(crate) fn coins_to_send(&mut self, group: &Group) -> Vec<Coin> {
        if self.req.uses_coins(group) {
            self.optional(|form| form.coin(group))
                .into_iter()
                .collect::<Vec<_>>()
        } else {
            Vec::new()
        }
    }

    /// Like [`Form::coin`], with another name for the amount field.
    pub(crate) fn coin_in(&mut self, name: &'static str, group: &Group) -> Option<Coin> {
        let (words, denom) = (&self.req.words, self.raw("denom").to_owned());
        let coin = self.field(name, Control::Number, |text| words.parse_coin(text, &denom));
        let is_only = Self::denoms(self.req, group).len() == 1;
        if is_only {
            self.in_unit(words.denomination(&self.req.usual_denom(group)));
        }
        let denom = self.denom(group);
        if is_only {
            self.lay_out(Layout::Hidden);
        }
        denom.and(coin)
    }

    /// An address on this chain. `known` has addresses and names to suggest.
    pub(crate) fn address<'a>(
        &mut self,
        name: &'static str,
        known: impl Iterator<Item = (&'a str, &'a str)>,
    ) -> Option<String> {
        let req = self.req;
        let known = known
            .filter(|(address, _)| address.starts_with(&req.site.settings.prefix))
            .take(MAX_SUGGESTED);
        let known = known
            .map(|(address, name)| (address.to_owned(), req.words.foreign(name)))
            .collect();
        self.field(name, Control::Line(known), |text| req.read_address(text))
    }

    /// An address. It suggests those of the group's earliest members.
    pub(crate) fn payee(&mut self, name: &'static str, group: &Group) -> Option<String> {
        let seats = group.state.seats.held().take(MAX_SUGGESTED);
        self.address(
            name,
            seats.flat_map(|seat| {
                seat.holder
                    .keys()
                    .into_iter()
                    .map(|key| (key, seat.name.as_str()))
            }),
        )
    }

    /// A choice among the given groups.
    pub(crate) fn group_among<'a>(
        &mut self,
        addresses: impl Iterator<Item = &'a String>,
    ) -> Option<String> {
        let req = self.req;
        self.choice(
            "group",
            addresses.map(|address| {
                (
                    address.clone(),
                    address.clone(),
                    req.group_link(address).text,
                )
            }),
        )
    }

    pub(crate) fn role(&mut self, group: &Group) -> Option<String> {
        self.name_among(
            "role",
            group
                .state
                .about
                .roles
                .iter()
                .map(|one| one.role.name.as_str()),
        )
    }

    pub(crate) fn wallet(&mut self) -> Option<Wallet> {
        let req = self.req;
        self.field("wallet", Control::Line(Vec::new()), |text| {
            req.read_wallet(text)
        })
    }

    pub(crate) fn hash(&mut self) -> Option<HexBinary> {
        let error = say!(self.req.words, "fault-hash");
        self.field("hash", Control::Line(Vec::new()), |text| {
            HexBinary::from_hex(text)
                .ok()
                .filter(|hash| hash.len() == 32)
                .ok_or(error)
        })
    }
}

impl RequestContext {
    pub(crate) fn read_address(&self, text: &str) -> Result<String, String> {
        let prefix = &self.site.settings.prefix;
        match bech32::decode(text) {
            Ok((found, _)) if found.to_lowercase() == *prefix => Ok(text.to_lowercase()),
            Ok((found, _)) => Err(say!(
                self.words,
                "fault-other-chain",
                found = found.as_str(),
                prefix = prefix
            )),
            Err(_) => Err(say!(self.words, "fault-address", prefix = prefix)),
        }
    }

    pub(crate) fn read_wallet(&self, text: &str) -> Result<Wallet, String> {
        match folkmoot_wallets::wallet_of(text) {
            Ok(Wallet::Cosmos(address)) => self.read_address(&address).map(Wallet::Cosmos),
            read => read.map_err(|_| {
                say!(
                    self.words,
                    "fault-wallet",
                    prefix = self.site.settings.prefix
                )
            }),
        }
    }
}
