//! Who is asked about a waiting correction, and how much of it they see.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_words::say;

use super::preview;
use crate::base::context::Context;
use crate::base::error::Error;
use crate::base::permissions::Operation;
use crate::base::register::members;
use crate::books::account_lines::directory::{Directory, own_accounts};
use crate::books::account_lines::effects::Effects;
use crate::books::account_lines::ledger::Ledger;
use crate::books::account_lines::line::{Event, Line};
use crate::books::account_lines::load::{Purpose, load};
use crate::books::account_lines::types::{
    AccountAmount, AccountChange, Fund, PaymentCredit, WaitingCorrection,
};
use crate::books::account_lines::wording;
use crate::books::common::access::require_books;
use crate::books::common::second_member::Endorsements;

/// With more amounts, a list shows only its totals, and the accounts of the reader and the author.
const MAX_ITEMISED: usize = 24;

/// Returns the waiting corrections that the caller may see and discard, and whether they may confirm each.
pub(crate) async fn visible<'l>(
    cx: Context<'_>,
    group: &Group,
    ledger: &'l Ledger,
) -> Result<Vec<(&'l Line, bool)>, Error> {
    let own = cx.member_of(group).ok().map(|seat| seat.seat);
    let mut all = Vec::new();
    for index in ledger.waiting.values() {
        let request = &ledger.lines[*index];
        if request.by.is_none() {
            all.extend(
                cx.may(group, Operation::KeepBooks)
                    .then_some((request, true)),
            );
            continue;
        }
        let endorsements = Endorsements::load(cx, group, &request.subject()).await?;
        let is_insider = request.by == own || cx.may(group, Operation::ReadArrears);
        let may_confirm =
            endorsements.may_endorse(cx) && (is_insider || endorsements.asks(cx, request.at));
        if may_confirm || is_insider {
            all.push((request, may_confirm));
        }
    }
    Ok(all)
}

/// Returns the corrections that wait for a second member, and those that the upgrade has prepared for the treasurer.
pub async fn waiting_corrections(
    cx: Context<'_>,
    group: &Group,
) -> Result<Vec<WaitingCorrection>, Error> {
    require_books(cx, group)?;
    let ledger = load(cx, group, Purpose::Balances).await?;
    let requests = visible(cx, group, &ledger).await?;
    let directory = Directory::new(cx, group);
    let effects = Effects {
        cx,
        group,
        ledger: &ledger,
    };
    let all = requests
        .into_iter()
        .map(|(request, may_confirm)| WaitingCorrection {
            id: request.number,
            heading: match request.by {
                Some(seat) if request.is_import() => {
                    say!(cx.words, "opening-accounts-by", name = directory.name(seat))
                }
                Some(seat) => say!(cx.words, "correction-by", name = directory.name(seat)),
                None => say!(
                    cx.words,
                    request.drafted_because().unwrap_or("correction-prepared")
                ),
            },
            details: details(effects, &directory, request),
            may_confirm,
        });
    Ok(all.collect())
}

/// A member without an office learns only whether an account is her own or the author's.
fn details(effects: Effects<'_>, directory: &Directory<'_>, request: &Line) -> Vec<String> {
    let Effects { cx, group, .. } = effects;
    let Event::Requested {
        change, concerns, ..
    } = &request.event
    else {
        return Vec::new();
    };
    let own = own_accounts(cx, group);
    let reads_all =
        cx.may(group, Operation::ReadArrears) || request.by.is_some_and(|by| own.contains(&by));
    let is_shown =
        |account: SeatId| reads_all || own.contains(&account) || request.by == Some(account);
    let name = |account: SeatId| {
        if is_shown(members::account(cx, group, account)) {
            directory.name(account)
        } else {
            say!(cx.words, "correction-a-member")
        }
    };
    let describer = Describer {
        effects,
        name: &name,
    };
    let mut all = match change {
        AccountChange::Add(parts) if request.is_import() => {
            let is_interested =
                |account: SeatId| own.contains(&account) || request.by == Some(account);
            let mut itemised = parts.clone();
            itemised.retain(|part| {
                parts.len() <= MAX_ITEMISED
                    || is_interested(members::account(cx, group, part.account))
            });
            [
                describer.totals(parts),
                describer.change(&AccountChange::Add(itemised)),
            ]
            .concat()
        }
        _ => describer.change(change),
    };
    all.extend(preview::sentences(effects, directory, request, change));
    if !request.reason.is_empty() && concerns.iter().all(|account| is_shown(*account)) {
        all.push(cx.words.quoted(&request.reason));
    }
    all
}

struct Describer<'a> {
    effects: Effects<'a>,
    name: &'a dyn Fn(SeatId) -> String,
}

impl Describer<'_> {
    fn part(&self, key: &str, part: &AccountAmount) -> String {
        let Effects { cx, group, .. } = self.effects;
        let name = (self.name)(part.account);
        let amount = wording::money(cx, group, part.amount);
        let fund = part.fund.as_str();
        say!(cx.words, key, name = name, amount = amount, fund = fund)
    }

    fn totals(&self, parts: &[AccountAmount]) -> Vec<String> {
        let Effects { cx, group, .. } = self.effects;
        let mut sentences = Vec::new();
        for (fund, key) in [
            (Fund::Capital, "import-total-capital"),
            (Fund::Dues, "import-total-dues"),
        ] {
            let amounts = parts
                .iter()
                .filter(|part| part.fund == fund)
                .map(|part| part.amount);
            let people = say!(cx.words, "count-people", count = amounts.clone().count());
            if let Some(total) = amounts.reduce(i64::saturating_add) {
                let sign = if total < 0 { "-" } else { "" };
                let amount = format!("{sign}{}", wording::money(cx, group, total));
                sentences.push(say!(cx.words, key, amount = amount, people = people));
            }
        }
        sentences
    }

    fn credit(&self, credit: &PaymentCredit) -> String {
        let Effects { cx, group, ledger } = self.effects;
        let words = cx.words;
        let Some(item) = ledger.item(&credit.id) else {
            return say!(words, "problem-no-such-payment");
        };
        let list = |parts: &[AccountAmount]| match parts {
            [] => say!(words, "dues-part-none"),
            _ => words.list(parts.iter().map(|part| self.part("dues-part", part))),
        };
        let key = if item.amount > 0 {
            "correction-credit"
        } else {
            "correction-return"
        };
        say!(
            words,
            key,
            amount = wording::money(cx, group, item.amount),
            before = list(&ledger.parts(item)),
            after = list(&credit.parts)
        )
    }

    fn change(&self, change: &AccountChange) -> Vec<String> {
        let Effects { cx, group, .. } = self.effects;
        let words = cx.words;
        let (account, sentence) = match change {
            AccountChange::Add(parts) => {
                let sentences = parts.iter().map(|part| {
                    if part.amount > 0 {
                        self.part("correction-add", part)
                    } else {
                        self.part("correction-lower", part)
                    }
                });
                return sentences.collect();
            }
            AccountChange::Credit(credits) => {
                return credits.iter().map(|credit| self.credit(credit)).collect();
            }
            AccountChange::Rate {
                account: None,
                rate,
            } => return vec![wording::usual_rate(cx, group, rate)],
            AccountChange::Rate { account, rate } => (*account, wording::own_rate(cx, group, rate)),
            AccountChange::Rates(rates) => {
                let sentences = rates.iter().map(|own| {
                    let name = (self.name)(own.account);
                    format!("{name}: {}", wording::own_rate(cx, group, &own.rate))
                });
                return sentences.collect();
            }
            AccountChange::UsualRate { account, first_day } => (
                Some(*account),
                say!(words, "dues-rate-usual", day = wording::day(cx, first_day)),
            ),
            AccountChange::Charge {
                account,
                first_day,
                amount,
            } => {
                let day = wording::day(cx, first_day);
                let amount = wording::money(cx, group, amount.cast_signed());
                (
                    *account,
                    say!(words, "correction-charge", day = day, amount = amount),
                )
            }
            AccountChange::Overlap { first_day, from } => {
                let first = wording::day(cx, first_day);
                let day = wording::day(cx, from);
                (
                    None,
                    say!(words, "correction-overlap", first = first, day = day),
                )
            }
        };
        let name = account.map_or_else(|| say!(words, "correction-everybody"), self.name);
        vec![format!("{name}: {sentence}")]
    }
}
