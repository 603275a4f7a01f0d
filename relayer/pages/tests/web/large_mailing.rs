//! Mails a long list of invitations through a server that throttles. `FOLKMOOT_MAILS` sets the list's length.

use std::collections::BTreeSet;
use std::time::Duration;

use folkmoot_chain::clock::Clock;
use harness::wait::wait_for;

use super::DAY;
use super::coop::Coop;
use super::outbox::{LIMITS, list_of, recipient, throttle};

const USUAL_COUNT: usize = 500;
/// The outbox counts as waiting for the clock once the server has heard nothing for this long.
const SILENCE: Duration = Duration::from_millis(100);

#[tokio::test]
#[ignore = "slow, so only the full checks run it"]
async fn a_long_list_of_invitations_all_arrive_through_a_server_that_throttles() {
    let count = std::env::var("FOLKMOOT_MAILS").map_or(USUAL_COUNT, |count| {
        count
            .parse()
            .expect("FOLKMOOT_MAILS must be a whole number")
    });
    let mut coop = Coop::create("names", &list_of(count)).await;
    // The mailing takes three days. Each login sends at most 30 mails, so the logins run out first.
    let per_day = count * 2 / 5;
    let refused = throttle(&coop.club, (per_day / 100).max(1), per_day);
    let start = coop.club.world.clock.now();
    coop.start_mailing(1).await;

    let mailbox = &coop.club.mailbox;
    let mut recipients = Vec::new();
    let mut last_arrival = start;
    while recipients.len() < count {
        tokio::time::sleep(SILENCE).await;
        let now = coop.club.world.clock.now();
        let arrived = recipients.len();
        assert!(now < start + 7 * DAY, "only {arrived} arrived in a week");
        recipients.extend(mailbox.new_mail().iter().map(|mail| recipient(mail)));
        let is_silent = mailbox.new_commands("").is_empty();
        if recipients.len() > arrived {
            last_arrival = now;
        } else if arrived > 0 && is_silent {
            // Long waits are skipped in longer steps.
            let step = ((now - last_arrival) / 2).clamp(30, 1_800);
            coop.club.waits(Duration::from_secs(step)).await;
        }
    }

    let batch = coop.api("invitations/1");
    wait_for("every invitation to count as sent", async || {
        let (_, details) = coop.eve.api_get(&batch).await;
        details["counts"]["sending"] == 0 && details["counts"]["undelivered"] == 0
    })
    .await;
    recipients.extend(mailbox.new_mail().iter().map(|mail| recipient(mail)));
    assert_eq!(recipients.len(), count);
    assert_eq!(BTreeSet::from_iter(recipients).len(), count);
    assert_eq!(refused.try_iter().collect::<BTreeSet<_>>(), LIMITS.into());
}
