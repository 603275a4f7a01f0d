//! Counts the SQL statements of the home page and of a round of mail.

use std::fmt::Debug;
use std::process::Command;
use std::sync::Mutex;

use folkmoot_database::internal::{STATEMENT_LOG, log_statements};
use folkmoot_services::founding::links::ANYBODY;
use harness::venture::{Venture, at};
use tracing::field::Field;
use tracing::span::{Attributes, Id, Record};
use tracing::{Event, Metadata, Subscriber};

use super::execute;
use super::rowers::Rowers;

const FOR_HOME: usize = 15;
const FOR_IDLE_ROUND: usize = 6;
const FOR_FURTHER_SUBSCRIBER: usize = 0;

/// Each count is a median. The first run fills caches, and the driver can log a statement just after returning its result.
const REPEATS: usize = 11;
/// Is set in the process that runs this test alone. The log covers a whole process.
const IS_ALONE: &str = "FOLKMOOT_COUNTS_STATEMENTS";

static STATEMENTS: Mutex<Vec<String>> = Mutex::new(Vec::new());

struct StatementLog;

impl Subscriber for StatementLog {
    fn enabled(&self, metadata: &Metadata<'_>) -> bool {
        metadata.target() == STATEMENT_LOG && !metadata.is_span()
    }

    fn event(&self, event: &Event<'_>) {
        let mut text = String::new();
        event.record(&mut |field: &Field, value: &dyn Debug| {
            if matches!(field.name(), "summary" | "db.statement") {
                text += &format!("{value:?}");
            }
        });
        // A pool may open a further connection at any time.
        if !text.contains("PRAGMA") && !text.contains("SET lock_timeout") {
            STATEMENTS.lock().unwrap().push(text);
        }
    }

    fn new_span(&self, _: &Attributes<'_>) -> Id {
        Id::from_u64(1)
    }

    fn record(&self, _: &Id, _: &Record<'_>) {}
    fn record_follows_from(&self, _: &Id, _: &Id) {}
    fn enter(&self, _: &Id) {}
    fn exit(&self, _: &Id) {}
}

#[expect(clippy::print_stdout, reason = "a failure shows the statements")]
async fn count(name: &str, mut work: impl AsyncFnMut()) -> usize {
    let mut runs = Vec::new();
    for _ in 0..REPEATS {
        STATEMENTS.lock().unwrap().clear();
        work().await;
        runs.push(STATEMENTS.lock().unwrap().clone());
    }
    runs.sort_by_key(Vec::len);
    let median = &runs[REPEATS / 2];
    println!("{name}: {} statements\n{}", median.len(), median.join("\n"));
    median.len()
}

#[tokio::test]
async fn home_and_each_further_subscriber_stay_within_their_budgets() {
    if std::env::var_os(IS_ALONE).is_none() {
        let name = std::thread::current().name().unwrap().to_owned();
        let mut alone = Command::new(std::env::current_exe().unwrap());
        let alone = alone.args(["--exact", &name]).env(IS_ALONE, "1");
        let output = alone.output().unwrap();
        let printed = String::from_utf8_lossy(&output.stdout);
        assert!(printed.contains("ok. 1 passed"), "{printed}");
        return;
    }
    log_statements();
    tracing::subscriber::set_global_default(StatementLog).unwrap();
    let site = Venture::empty(vec![ANYBODY.to_owned()]).await;
    let Rowers {
        group, mut members, ..
    } = Box::pin(Rowers::found(&site)).await;
    let form = at(&group, "propose/statement");
    site.act(&mut members[0], &form, "review", &[("title", "Sundays")])
        .await;
    site.fund(&group, &mut members).await;
    members[1]
        .open(&at(&group, "proposals/1"))
        .await
        .send("post", &[("words", "I like it")])
        .await;
    site.club.mail().await;
    let pages = site.club.relay.site().unwrap();

    let home = count("Home", async || {
        members[3].open("/").await.shows(200, "Pay your dues");
    })
    .await;
    let idle = count("an idle round", async || pages.send_mail().await).await;
    let as_after_restart = async || {
        pages.leave_mail_to_leader().await;
        pages.send_mail().await;
    };
    let with_four = count("four subscribers", as_after_restart).await;
    execute(
        &site.club,
        "DELETE FROM subscriptions WHERE address = 'rue@example.org'",
    )
    .await;
    let with_three = count("three subscribers", as_after_restart).await;
    assert_eq!(
        [home, idle, with_four - with_three],
        [FOR_HOME, FOR_IDLE_ROUND, FOR_FURTHER_SUBSCRIBER]
    );
}
