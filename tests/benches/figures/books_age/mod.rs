//! Compares the cost of the treasurer's pages in young and old books.
//!
//! Both sites run in this process, so that their chains' time can be advanced. Their relayers' clocks stand still, so
//! only a request uses the CPU.

mod club;
pub mod statements;

use self::club::Bookkeeper;
use crate::common::{Failure, compare_medians, say};
use crate::group_size::site::thread_times;

const PAGES: [(&str, &str); 3] = [
    ("Bookkeeping", "books"),
    ("A statement", "statement"),
    ("One year's report", "report"),
];
const ROUNDS: usize = 9;
/// How often a round opens a page after its first view.
const LATER_VIEWS: usize = 3;

/// In milliseconds of CPU time.
#[derive(Default)]
struct Samples {
    after_change: Vec<f64>,
    later: Vec<f64>,
    mail: Vec<f64>,
}

pub async fn measure(months: [usize; 2]) -> Result<(), Failure> {
    let mut clubs = Vec::new();
    for count in months {
        let mut club = Box::pin(Bookkeeper::found()).await?;
        for month in 0..count {
            Box::pin(club.live_month(month)).await?;
        }
        say(&format!("after {count} months: {}", club.check().await?));
        club.send_mail().await;
        clubs.push(club);
    }
    for (place, (label, page)) in PAGES.into_iter().enumerate() {
        let mut samples = [Samples::default(), Samples::default()];
        for round in 0..ROUNDS {
            for (club, samples) in clubs.iter_mut().zip(&mut samples) {
                club.record_takings(place * ROUNDS + round).await?;
                samples.after_change.push(view(club, page).await?);
                for _ in 0..LATER_VIEWS {
                    samples.later.push(view(club, page).await?);
                }
                samples.mail.push(cpu_time(club.send_mail()).await?);
            }
        }
        let [young, old] = samples;
        compare_medians(label, [young.later, old.later]);
        compare_medians(
            "  its first view after an entry",
            [young.after_change, old.after_change],
        );
        compare_medians("  the round of mail after that", [young.mail, old.mail]);
    }
    Ok(())
}

async fn view(club: &mut Bookkeeper, page: &str) -> Result<f64, Failure> {
    cpu_time(club.open(page)).await
}

/// In milliseconds.
async fn cpu_time(work: impl Future<Output = ()>) -> Result<f64, Failure> {
    let before = thread_times(std::process::id())?;
    work.await;
    let mut nanoseconds = 0;
    for (thread, time) in thread_times(std::process::id())? {
        nanoseconds += time.saturating_sub(before.get(&thread).copied().unwrap_or_default());
    }
    Ok(nanoseconds as f64 / 1e6)
}
