//! Money that is recorded late or twice. Neither may change a fair amount.

use folkmoot_services::books::joint_steps::VentureBalances;
use serde_json::json;

use super::History;
use super::clubs::{ClubName, cents};

impl History {
    /// Returns an amount from 1,000 to `most`, unless `most` is too small.
    pub(super) fn late_amount(&self, most: i64) -> Option<i64> {
        let range = usize::try_from(most - 1_000).ok()?;
        Some(1_000 + i64::try_from(self.late_dice.below(range + 1)).unwrap())
    }

    pub(super) async fn free_money(&self) -> i64 {
        let summary = self.summary().await;
        cents(summary.available) - cents(summary.reserved)
    }

    /// Money moves today, and a day passes without an entry.
    pub(super) async fn overlook(&mut self, amount: i64) {
        let now = self.clubs.sites.town.club.world.now().await;
        let time = jiff::Timestamp::from_second(now.cast_signed())
            .unwrap()
            .to_string();
        println!("nobody notices {amount} at {time}");
        self.unrecorded = Some((amount, time[..10].to_owned()));
        self.fair.add_joint(amount);
        self.clubs.wait(1).await;
    }

    pub(super) async fn overlook_something(&mut self) {
        let amount = match self.late_dice.below(3) {
            0 => self
                .late_amount(self.free_money().await / 2)
                .map(|cost| -cost),
            1 => self.late_amount(90_000),
            _ => None,
        };
        if let Some(amount) = amount {
            // A date can't say whether money moved before or after a change on the same day.
            self.clubs.wait(1).await;
            self.overlook(amount).await;
        }
    }

    /// A former holder has passed the money on to this one.
    pub(super) async fn record_overlooked(&mut self, holder: ClubName) {
        let Some((amount, date)) = self.unrecorded.take() else {
            return;
        };
        self.bank.add(holder, amount);
        let route = if amount < 0 {
            "books/charges"
        } else {
            "books/income"
        };
        let entry =
            json!({ "amount": amount.abs(), "description": "From the statement", "date": date });
        let treasurer = self.clubs.treasurer(holder);
        treasurer.act(treasurer.venture, route, entry).await;
        self.clubs.sync().await;
    }

    pub(super) async fn record_late(&mut self) {
        if self.unrecorded.is_some() {
            self.record_overlooked(self.holder().await).await;
            self.catch_up().await;
        }
    }

    /// A sole partner's entry counts after 30 days.
    pub(super) async fn record_after_closing(&mut self, holder: ClubName) {
        if self.unrecorded.is_some() {
            self.catch_up().await;
            self.record_overlooked(holder).await;
            self.let_some_work().await;
            self.clubs.wait(31).await;
        }
    }

    pub(super) async fn correct_books(&self, club: ClubName, venture: &str) -> bool {
        let treasurer = self.clubs.treasurer(club);
        let view: VentureBalances = treasurer
            .get(venture, &format!("books/balances/{venture}"))
            .await;
        if view.correction.is_some() {
            treasurer.act(venture, "books/correct", json!({})).await;
        }
        view.correction.is_some()
    }

    /// A club that is about to leave records income that already counts, and its entry is discarded.
    pub(super) async fn perhaps_record_twice(&mut self, leaver: ClubName) {
        let Some(amount) = self
            .late_amount(30_000)
            .filter(|_| self.late_dice.one_in(3))
        else {
            return;
        };
        println!("{amount} is recorded twice");
        self.change_joint_money(amount).await;
        self.record_entry(self.clubs.treasurer(self.holder().await), amount)
            .await;
        self.catch_up().await;
        let before = self.debts_and_parts().await;
        self.wrong_entries.push(amount);
        self.record_entry(self.clubs.treasurer(leaver), amount)
            .await;
        self.catch_up().await;
        self.wrong_entries.pop();
        assert_eq!(
            self.debts_and_parts().await,
            before,
            "a discarded entry has changed a debt"
        );
    }
}
