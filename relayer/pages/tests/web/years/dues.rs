//! One club collects monthly dues by direct debit, in the account that may also hold the venture's money.

use cosmwasm_std::Binary;
use folkmoot_services::books::{DuesAccount, OwnDues};
use jiff::ToSpan;
use jiff::civil::Date;
use serde_json::{Value, json};

use super::History;
use super::clubs::{ClubName, cents};

/// The model of the members' accounts, in cents.
pub(super) struct Dues {
    club: ClubName,
    /// Each monthly rate with its first day, oldest first.
    rates: Vec<(Date, i64)>,
    paid: [i64; 3],
    capital: i64,
}

impl Dues {
    pub(super) const fn of(club: ClubName) -> Self {
        Self {
            club,
            rates: Vec::new(),
            paid: [0; 3],
            capital: 0,
        }
    }

    /// Returns the dues and the share capital that a club has received.
    pub(super) fn received_by(&self, club: ClubName) -> (i64, i64) {
        if club == self.club {
            (self.paid.iter().sum(), self.capital)
        } else {
            (0, 0)
        }
    }

    fn owed(&self, member: usize, today: Date) -> i64 {
        let months = self.rates[0]
            .0
            .series(1.month())
            .take_while(|month| *month <= today);
        let rates = months.filter_map(|month| {
            self.rates
                .iter()
                .rfind(|(first_day, _)| *first_day <= month)
        });
        rates.map(|(_, amount)| amount).sum::<i64>() - self.paid[member]
    }
}

impl History {
    async fn today(&self) -> Date {
        let now = self
            .clubs
            .treasurer(self.dues.club)
            .site
            .club
            .world
            .now()
            .await;
        folkmoot_words::spreadsheet_time(now).parse().unwrap()
    }

    async fn dues_account(&self, number: usize) -> DuesAccount {
        let member = self.clubs.member(self.dues.club, number);
        let dues: OwnDues = member.get(member.home, "books/dues").await;
        dues.own.unwrap()
    }

    /// The rate applies from next month.
    pub(super) async fn set_rate(&mut self) {
        let first_day = self.today().await.first_of_month() + 1.month();
        let amount = self.amount(1_000, 3_000);
        println!(
            "the {:?} charge {amount} a month from {first_day}",
            self.dues.club
        );
        let rate =
            json!({ "amount": amount, "every": "month", "first_day": first_day.to_string() });
        let treasurer = self.clubs.treasurer(self.dues.club);
        treasurer
            .post(treasurer.home, "books/dues", json!({ "rate": rate }))
            .await;
        self.dues.rates.push((first_day, amount));
    }

    pub(super) async fn live_through_dues(&mut self) {
        match self.dice.below(8) {
            0 => self.set_rate().await,
            1 => {
                let debits = self.collect_dues().await;
                if !debits.is_empty() && self.has_mishap(2) {
                    self.catch_up().await;
                    self.clubs.wait(3).await;
                    let (member, amount) = self.dice.pick(&debits);
                    self.import_debits(&[(member, -amount)]).await;
                }
            }
            _ => {}
        }
    }

    /// Debits what the model says that each member owes. Returns the members' numbers with those amounts.
    pub(super) async fn collect_dues(&mut self) -> Vec<(usize, i64)> {
        let today = self.today().await;
        let mut debits: Vec<_> = (0..3)
            .map(|member| (member, self.dues.owed(member, today)))
            .collect();
        debits.retain(|(_, amount)| *amount > 0);
        if !debits.is_empty() {
            self.import_debits(&debits).await;
        }
        debits
    }

    /// The amounts are all negative if the members' banks have returned them.
    async fn import_debits(&mut self, debits: &[(usize, i64)]) {
        let club = self.dues.club;
        println!("the {club:?} collect {debits:?}");
        let today = self.today().await;
        let are_returned = debits[0].1 < 0;
        let mut rows = vec!["Date,Description,Money in,Money out".to_owned()];
        for (member, amount) in debits.iter().copied() {
            self.bank.add(club, amount);
            self.fair.add_own(club, amount);
            self.dues.paid[member] += amount;
            let reference = self.dues_account(member).await.reference;
            let dollars = super::clubs::dollars(amount.abs());
            rows.push(if are_returned {
                format!("{today},Returned debit {reference},,{dollars}")
            } else {
                format!("{today},Direct debit {reference},{dollars},")
            });
        }
        let treasurer = self.clubs.treasurer(club);
        let file = Binary::from(rows.join("\n").into_bytes());
        treasurer
            .post(
                treasurer.home,
                "books/statement",
                json!({ "content": file }),
            )
            .await;
        let statement: Value = treasurer.get(treasurer.home, "books/statement").await;
        let rows = statement["rows"].as_array().unwrap();
        // A returned debit that is collected again within days could be the earlier row, so the treasurer is asked.
        for row in rows.iter().filter(|row| row["state"] == "question") {
            assert!(self.has_had_mishap, "nothing has gone wrong: {row}");
            let answer = json!({ "id": row["id"], "change": "new" });
            treasurer
                .post(treasurer.home, "books/statement/rows", answer)
                .await;
        }
        let ids: Vec<_> = rows.iter().map(|row| &row["id"]).collect();
        treasurer
            .act(
                treasurer.home,
                "books/statement/record",
                json!({ "rows": ids, "charges": are_returned }),
            )
            .await;
    }

    /// A member pays for a share, and adds a gift in the same transfer.
    pub(super) async fn pay_share_capital(&mut self) {
        const SHARE: i64 = 5_000;
        const TRANSFER: i64 = 5_700;
        let club = self.dues.club;
        self.bank.add(club, TRANSFER);
        self.fair.add_own(club, TRANSFER);
        self.dues.capital += SHARE;
        let account = self.dues_account(1).await.member;
        let treasurer = self.clubs.treasurer(club);
        treasurer
            .act(
                treasurer.home,
                "books/income",
                json!({ "amount": TRANSFER, "description": "A share", "payer": account }),
            )
            .await;
        self.catch_up().await;

        let treasurer = self.clubs.treasurer(club);
        let payments: Value = treasurer.get(treasurer.home, "books/member-payments").await;
        let payment = payments["items"]
            .as_array()
            .unwrap()
            .iter()
            .find(|payment| payment["description"] == "A share")
            .unwrap();
        let parts = json!([{ "account": account, "fund": "capital", "amount": SHARE }]);
        let change = json!({ "credit": [{ "id": payment["id"], "parts": parts }] });
        treasurer
            .post(
                treasurer.home,
                "books/corrections",
                json!({ "change": change, "reason": "A share" }),
            )
            .await;
        let chair = self.clubs.member(club, 2);
        let waiting: Value = chair.get(chair.home, "books/corrections").await;
        chair
            .post(
                chair.home,
                "books/corrections/answer",
                json!({ "id": waiting["items"][0]["id"], "confirm": true }),
            )
            .await;
    }

    pub(super) async fn check_dues(&self) {
        let today = self.today().await;
        for (member, paid) in self.dues.paid.into_iter().enumerate() {
            let account = self.dues_account(member).await;
            assert_eq!(
                (cents(account.paid), cents(account.owed)),
                (paid, self.dues.owed(member, today)),
                "{account:?}"
            );
            assert_eq!(
                cents(account.due),
                paid + cents(account.owed),
                "{account:?}"
            );
        }
    }
}
