//! The fields that the forms for dues and corrections share.

use folkmoot_services::books::accounts::{
    AccountAmount, Directory, DuesRate, Frequency, Fund, MAX_PARTS,
};
use folkmoot_services::books::date_of;
use jiff::civil::Date;

use crate::request::RequestContext;
use crate::ui::{Control, Form};

fn parse_units(req: &RequestContext, text: &str, denom: &str) -> Result<i64, String> {
    let units = req.words.parse_coin(text, denom)?.amount.to_string();
    units.parse().map_err(|_| req.t("fault-amount-large"))
}

/// An amount that may be 0.
pub(crate) fn amount(form: &mut Form<'_>, name: &'static str, denom: &str) -> Option<u64> {
    let req = form.req;
    let units = form.field(name, Control::Number, |text| parse_units(req, text, denom));
    form.in_unit(req.words.denomination(denom));
    units.map(i64::unsigned_abs)
}

pub(super) fn first_day(form: &mut Form<'_>) -> Option<String> {
    let req = form.req;
    form.preset(
        "dues-from",
        date_of(req.services(), req.now()).first_of_month(),
    );
    form.first_day_of_dues()
}

/// By default, an individual rate keeps the member's frequency, and starts no earlier than the group's dues.
pub(super) fn preset_schedule(form: &mut Form<'_>, own: Option<&DuesRate>, usual: &[DuesRate]) {
    let req = form.req;
    if let Some(rate) = own.or_else(|| usual.last()) {
        form.preset("dues-every", rate.every.as_str());
    }
    if let Some(first) = usual.first() {
        let this_month = date_of(req.services(), req.now()).first_of_month();
        let first_day = first.first_day.parse::<Date>().unwrap_or(this_month);
        form.preset("dues-from", first_day.max(this_month));
    }
}

/// `name` is that of the amount's field.
pub(super) fn rate(
    form: &mut Form<'_>,
    name: &'static str,
    denom: &str,
    earlier: Option<&DuesRate>,
) -> Option<DuesRate> {
    let req = form.req;
    if let Some(rate) = earlier {
        form.preset(name, req.words.amount(rate.amount, denom));
    }
    form.preset(
        "dues-every",
        earlier.map_or(Frequency::Year, |rate| rate.every).as_str(),
    );
    let amount = amount(form, name, denom);
    let every = form.term("dues-every", &Frequency::ALL, Frequency::as_str);
    let first_day = first_day(form);
    Some(DuesRate {
        amount: amount?,
        every: every?,
        first_day: first_day?,
        voters_only: false,
        groups_too: false,
        founders_too: earlier.is_some_and(|rate| rate.founders_too),
    })
}

/// A line such as `Ada Quill: 120` for each account. Two columns of a spreadsheet can be pasted.
pub(super) fn parts(
    form: &mut Form<'_>,
    directory: &Directory<'_>,
    fund: Fund,
    denom: &str,
) -> Option<Vec<AccountAmount>> {
    let req = form.req;
    form.rows(parts_field(fund), 1..=MAX_PARTS, |line, _| {
        let (name, amount) = line
            .rsplit_once([':', '\t', ';'])
            .ok_or_else(|| req.t("fault-account-row"))?;
        let account = directory.find(name)?;
        match parse_units(req, amount.trim(), denom)? {
            0 => Err(req.t("fault-zero")),
            amount => Ok(AccountAmount {
                account,
                fund,
                amount,
            }),
        }
    })
}

pub(super) const fn parts_field(fund: Fund) -> &'static str {
    match fund {
        Fund::Dues => "dues-parts",
        Fund::Capital => "capital-parts",
    }
}
