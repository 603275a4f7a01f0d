//! Reads the form for a venture's terms. It has a row for each partner, so its fields have no fixed names.

use std::ops::RangeInclusive;

use askama::Template;
use cosmwasm_std::Uint128;
use folkmoot_input::clean;
use folkmoot_mail::public_address;
use folkmoot_protocol::site_api::ventures::{NewPartner, NewVenture, SharingTerms, VentureVotes};
use folkmoot_services::ventures::{Host, INVITER, MAX_INVITED, MAX_VOTING_DAYS, name_fault};
use folkmoot_words::say;

use crate::request::{RequestContext, value};
use crate::ui::number_fault;

#[derive(Template)]
#[template(path = "components/input.html")]
pub(super) struct Input {
    name: String,
    label: String,
    /// The on-screen keyboard, as HTML's `inputmode`.
    mode: &'static str,
    pub(super) value: String,
    error: String,
}

impl askama::filters::HtmlSafe for Input {}

/// Returns a posted value, or one that the visitor posted before signing in.
pub(super) fn typed(req: &RequestContext, name: &str) -> String {
    let values = if req.posted.is_empty() {
        &req.unsent
    } else {
        &req.posted
    };
    clean(value(values, name)).trim().to_owned()
}

impl Input {
    pub(super) fn new(
        req: &RequestContext,
        name: String,
        label: String,
        mode: &'static str,
    ) -> Self {
        Self {
            value: typed(req, &name),
            name,
            label,
            mode,
            error: String::new(),
        }
    }

    /// Returns `None`, and keeps the error to show, if `parse` fails.
    fn read<T>(&mut self, parse: impl FnOnce(&str) -> Result<T, String>) -> Option<T> {
        parse(&self.value).map_err(|error| self.error = error).ok()
    }

    pub(super) fn read_name(&mut self, req: &RequestContext) -> Option<String> {
        self.read(|name| name_fault(&req.words, name).map_or_else(|| Ok(name.to_owned()), Err))
    }

    /// An empty field is valid.
    pub(super) fn check_email(&mut self, req: &RequestContext) -> Option<()> {
        self.read(|text| {
            if text.is_empty() || public_address(text).is_some() {
                Ok(())
            } else {
                Err(req.t("fault-mail"))
            }
        })
    }

    /// The inner value is `None` for an empty field.
    pub(super) fn read_days(
        &mut self,
        req: &RequestContext,
        range: RangeInclusive<u32>,
    ) -> Option<Option<u32>> {
        self.read(|text| match text.parse::<u32>() {
            _ if text.is_empty() => Ok(None),
            Ok(days) if range.contains(&days) => Ok(Some(days)),
            _ => Err(number_fault(
                &req.words,
                u64::from(*range.start()),
                u64::from(*range.end()),
            )),
        })
    }

    pub(super) fn read_share(&mut self, req: &RequestContext, denom: &str) -> Option<Uint128> {
        self.read(|text| {
            if text.is_empty() {
                return Ok(Uint128::zero());
            }
            let coin = req.words.parse_coin(text, denom)?;
            Uint128::try_from(coin.amount).map_err(|_| req.t("fault-amount-large"))
        })
    }
}

pub(super) struct Row {
    pub(super) name: Input,
    pub(super) share: Input,
    pub(super) email: Input,
}

impl Row {
    fn is_blank(&self) -> bool {
        [&self.name, &self.share, &self.email]
            .iter()
            .all(|input| input.value.is_empty())
    }

    pub(super) fn read(&mut self, req: &RequestContext, denom: &str) -> Option<NewPartner> {
        let name = self.name.read_name(req);
        let share = self.share.read_share(req, denom);
        self.email.check_email(req)?;
        Some(NewPartner {
            name: name?,
            share: share?,
        })
    }
}

pub(super) struct TermsForm {
    pub(super) name: Input,
    pub(super) share: Input,
    pub(super) rows: Vec<Row>,
    pub(super) votes: VentureVotes,
    /// The number of a row from 1, or [`INVITER`].
    pub(super) account_holder: usize,
    pub(super) days: Input,
    pub(super) is_public: bool,
    pub(super) sharing: Option<Sharing>,
}

pub(super) struct Sharing {
    pub(super) is_ticked: bool,
    pub(super) limit: Input,
    pub(super) covers_paying: bool,
}

impl Sharing {
    /// Returns `None` if the venture couldn't share resources.
    fn new(req: &RequestContext, denom: &str) -> Option<Self> {
        if denom.is_empty() || !req.site.lets_ventures_share() {
            return None;
        }
        let label = say!(
            req.words,
            "sharing-limit",
            currency = req.words.denomination(denom)
        );
        let mut limit = Input::new(req, "limit".to_owned(), label, "decimal");
        let is_new = req.posted.is_empty() && req.unsent.is_empty();
        if is_new {
            "200".clone_into(&mut limit.value);
        }
        Some(Self {
            is_ticked: !typed(req, "sharing").is_empty(),
            limit,
            covers_paying: is_new || !typed(req, "limit-pays").is_empty(),
        })
    }
}

impl TermsForm {
    pub(super) fn new(req: &RequestContext, denom: &str) -> Self {
        let words = &req.words;
        let in_currency = |key: &str| say!(words, key, currency = words.denomination(denom));
        let shown: usize = typed(req, "rows").parse().unwrap_or(1);
        let added = usize::from(req.form_value("button") == "add");
        let numbers = 1..=shown.saturating_add(added).clamp(1, MAX_INVITED);
        let rows = numbers.map(|number| Row {
            name: Input::new(
                req,
                format!("partner-{number}"),
                say!(words, "forming-partner-name", number = number),
                "text",
            ),
            share: Input::new(
                req,
                format!("share-{number}"),
                in_currency("forming-their-share"),
                "decimal",
            ),
            email: Input::new(
                req,
                format!("email-{number}"),
                req.t("forming-email"),
                "email",
            ),
        });
        Self {
            name: Input::new(req, "name".to_owned(), req.t("forming-name"), "text"),
            share: Input::new(
                req,
                "share".to_owned(),
                in_currency("forming-own-share"),
                "decimal",
            ),
            rows: rows.collect(),
            votes: VentureVotes::parse(&typed(req, "votes")).unwrap_or_default(),
            account_holder: typed(req, "holder").parse().unwrap_or(INVITER),
            days: Input::new(req, "days".to_owned(), req.t("forming-days"), "numeric"),
            is_public: !typed(req, "public").is_empty(),
            sharing: Sharing::new(req, denom),
        }
    }

    /// Returns `None` if a field has an error. Blank rows are skipped, except for the first and the account holder's.
    pub(super) fn read(&mut self, req: &RequestContext, denom: &str) -> Option<NewVenture> {
        let name = self.name.read_name(req);
        let share = self.share.read_share(req, denom);
        let voting_days = self.days.read_days(req, 1..=MAX_VOTING_DAYS);
        let mut partners = Vec::new();
        let mut account_holder = self.account_holder;
        for (number, row) in (1..).zip(&mut self.rows) {
            let is_holder = number == self.account_holder;
            if number == 1 || is_holder || !row.is_blank() {
                partners.push(row.read(req, denom));
            }
            if is_holder {
                account_holder = partners.len();
            }
        }
        let sharing = match self.sharing.as_mut().filter(|sharing| sharing.is_ticked) {
            Some(sharing) => Some(SharingTerms {
                limit: sharing.limit.read_share(req, denom)?,
                covers_paying: sharing.covers_paying,
            }),
            None => None,
        };
        Some(NewVenture {
            name: name?,
            share: share?,
            partners: partners.into_iter().collect::<Option<_>>()?,
            votes: self.votes,
            account_holder,
            voting_days: voting_days?,
            public: self.is_public,
            sharing,
        })
    }

    /// Returns each partner's email address, which may be empty.
    pub(super) fn emails(&self) -> Vec<&str> {
        let filled = self.rows.iter().filter(|row| !row.is_blank());
        filled.map(|row| row.email.value.as_str()).collect()
    }
}
