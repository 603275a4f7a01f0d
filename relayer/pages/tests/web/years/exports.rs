//! Compares the years' reports with the models, and saves the bookkeeper's downloads for `scripts/years`.

use std::path::PathBuf;

use folkmoot_services::books::YearReport;

use super::History;
use super::clubs::{ClubName, dollars};

/// The year in which every history begins.
const FIRST_YEAR: i16 = 2026;

impl History {
    /// Returns a club's reports, newest first.
    async fn reports(&self, club: ClubName) -> Vec<YearReport> {
        let treasurer = self.clubs.treasurer(club);
        let latest: YearReport = treasurer.get(treasurer.home, "books/report").await;
        let this_year: i16 = latest.first_day[..4].parse().unwrap();
        let mut all = vec![latest];
        for year in (FIRST_YEAR..this_year).rev() {
            all.push(
                treasurer
                    .get(treasurer.home, &format!("books/report?year={year}"))
                    .await,
            );
        }
        all
    }

    /// Sums the rows that a club's `bank.csv` classifies as spending.
    async fn spending_at_bank(&self, club: ClubName) -> i64 {
        let treasurer = self.clubs.treasurer(club);
        let path = format!("/groups/{}/books?table=bank&format=csv", treasurer.home);
        let mut tab = treasurer.new_tab();
        let rows = tab.open(&path).await.shows(200, "").html.lines();
        let mut total = 0;
        for row in rows.filter_map(|row| row.strip_suffix(",\"spending\"")) {
            let mut cells = row.rsplit(',').map(|cell| cell.parse::<i64>().unwrap_or(0));
            let money_out = cells.next().unwrap();
            let money_in = cells.next().unwrap();
            total += money_out - money_in;
        }
        total
    }

    pub(super) async fn check_exports(&self, club: ClubName, stage: &str) {
        let reports = self.reports(club).await;
        let sum = |figure: fn(&YearReport) -> i64| reports.iter().map(figure).sum::<i64>();
        let (dues, capital) = self.dues.received_by(club);
        assert_eq!(sum(|report| report.share_capital.unwrap_or(0)), capital);
        let position = reports[0].position.as_ref().unwrap();
        let part = if self.fair.partners().contains(&club) {
            self.fair.part(club)
        } else {
            0
        };
        assert_eq!(
            (position.net, position.share_capital),
            (self.fair.own(club) + part, capital),
            "the {club:?} report {position:?}"
        );

        assert_eq!(
            self.spending_at_bank(club).await,
            sum(|report| report.spending)
        );

        let Some(folder) = std::env::var_os("FOLKMOOT_YEARS_EXPORTS").map(PathBuf::from) else {
            return;
        };
        let treasurer = self.clubs.treasurer(club);
        let mut tab = treasurer.new_tab();
        for (table, balance) in [
            ("bank", self.bank.balance(club)),
            ("books", self.fair.own(club)),
        ] {
            let path = format!("/groups/{}/books?table={table}&format=csv", treasurer.home);
            let file = folder.join(format!("{}-{stage}-{club:?}-{table}.csv", self.seed));
            std::fs::write(&file, &tab.open(&path).await.shows(200, "").html).unwrap();
            let totals = [
                ("assets:bank", balance),
                ("income", -sum(|report| report.income)),
                ("income:dues", -dues),
                ("expenses", sum(|report| report.spending)),
                ("equity:shares", -capital),
            ];
            let lines = totals.map(|(account, cents)| {
                let sign = if cents < 0 { "-" } else { "" };
                format!("{account} {sign}{}\n", dollars(cents.abs()))
            });
            std::fs::write(file.with_extension("totals"), lines.concat()).unwrap();
        }
    }
}
