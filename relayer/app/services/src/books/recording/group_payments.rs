//! Keeps another group's payment from being typed in as ordinary income, which would leave its debt open.

use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::books::common::names::quoted;
use crate::books::debts::list as obligations;
use crate::books::ledger::group_payment::GroupPayment;
use crate::books::ledger::records::IncomeItem;
use crate::books::obligations::debtor;

/// For this long after a debtor has recorded its transfer, income of the same amount counts as that transfer.
const TIME_TO_ARRIVE: Seconds = Seconds::days(30);

/// Refuses income that quotes a debt's reference. It also refuses the debt's amount if the income names the debtor, or
/// the debtor has just paid, until the treasurer confirms that it `is_unrelated`. Returns a warning if only the amount is
/// the same.
pub(super) async fn check(
    cx: Context<'_>,
    group: &Group,
    item: &IncomeItem,
    is_unrelated: bool,
) -> Result<Option<String>, Error> {
    if item.is_opening_balance() {
        return Ok(None);
    }
    let text = item.description.to_uppercase();
    let mut warning = None;
    for debt in Box::pin(obligations::unsettled(cx, group)).await? {
        let [sent, received] = debt.sides.as_slice() else {
            continue;
        };
        let expected = received.lacks().max(received.owed());
        let entry = debt.between.as_ref().and_then(GroupPayment::waiting);
        let is_awaited = expected > 0 && !received.is_ended && entry.is_none();
        let seat = group.state.seats.of(sent.group.address());
        let is_from_member = item.payer.is_some() && item.payer != seat.map(|seat| seat.seat);
        if !received.belongs_to(group) || !is_awaited || is_from_member {
            continue;
        }
        let has_amount = !is_unrelated
            && [expected, received.owed(), sent.paid()].contains(&item.amount.cast_signed());
        let has_reference = debtor::code(&debt).is_some_and(|code| text.contains(&code));
        let has_name = item.payer.is_some() || text.contains(&sent.group.name().to_uppercase());
        let mut rows = sent.rows.iter();
        let was_sent = rows.any(|row| row.moved() > 0 && cx.now() < TIME_TO_ARRIVE.after(row.at));
        let owed = say!(
            cx.words,
            "income-may-be-debt",
            group = quoted(cx, sent.group),
            amount = cx.words.money(&debt.coin(expected))
        );
        if has_reference || (has_amount && (has_name || was_sent)) {
            return Err(Error::conflict("income-is-debt").because(owed));
        }
        if has_amount {
            warning = Some(owed);
        }
    }
    Ok(warning)
}
