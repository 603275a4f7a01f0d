//! The queue of jobs.

use std::sync::Arc;

use folkmoot_store::{
    FailedAttempt, Job, JobFilter, JobState, NewJob, PageRequest, Planned, Repository, SignedTx,
    Store, StoreError,
};

pub fn roll_up(key: &str) -> NewJob {
    NewJob {
        key: key.to_owned(),
        kind: "roll_up".to_owned(),
        group: "wasm1cell".to_owned(),
        proposal: Some(7),
        not_before: 100,
    }
}

fn tx() -> SignedTx {
    SignedTx {
        hash: "AB".repeat(32),
        from_height: 40,
        timeout_height: 60,
        place: 3,
    }
}

async fn known(book: &mut dyn Repository, key: &str) -> Job {
    book.jobs().lookup(key).await.unwrap().unwrap()
}

pub async fn lifecycle(store: Arc<dyn Store>) {
    let mut book = store.begin().await.unwrap();
    assert_eq!(
        book.jobs().plan(roll_up("k"), 50).await.unwrap(),
        Planned::New
    );
    let again = book
        .jobs()
        .plan(
            NewJob {
                not_before: 1,
                ..roll_up("k")
            },
            51,
        )
        .await
        .unwrap();
    assert!(matches!(again, Planned::Known(job) if job.not_before == 100 && job.created_at == 50));
    assert_eq!(book.jobs().due(99, 10).await.unwrap(), []);
    assert_eq!(book.jobs().next_due().await.unwrap(), Some(100));
    assert_eq!(book.jobs().due(100, 10).await.unwrap().len(), 1);
    let claimed = book.jobs().claim("k", 100).await.unwrap();
    assert_eq!(
        (claimed.state, claimed.attempts, claimed.tx),
        (JobState::Running, 1, None)
    );
    assert_eq!(book.jobs().due(100, 10).await.unwrap(), []);
    assert_eq!(book.jobs().next_due().await.unwrap(), None);
    book.jobs().signed("k", &tx(), 101).await.unwrap();
    let attempt = FailedAttempt {
        not_before: 200,
        error: "node gone",
        paid: true,
        foreseen: true,
    };
    book.jobs().retry("k", attempt, 102).await.unwrap();
    book.save().await.unwrap();

    let mut book = store.begin().await.unwrap();
    let waiting = known(book.as_mut(), "k").await;
    assert_eq!(waiting.state, JobState::Planned);
    assert_eq!(
        (waiting.not_before, waiting.last_error.as_deref()),
        (200, Some("node gone"))
    );
    assert_eq!(
        waiting.tx,
        Some(tx()),
        "the last transaction can still be looked for"
    );
    let early = book.jobs().claim("k", 199).await.unwrap();
    assert_eq!(
        (early.attempts, early.failures, early.foreseen),
        (1, 1, true)
    );
    let attempt = FailedAttempt {
        paid: false,
        ..attempt
    };
    book.jobs().retry("k", attempt, 199).await.unwrap();
    let again = book.jobs().claim("k", 200).await.unwrap();
    assert_eq!((again.attempts, again.failures), (2, 1));
    book.jobs().finish("k", 201).await.unwrap();
    let done = known(book.as_mut(), "k").await;
    assert_eq!(
        (done.state, done.last_error, done.updated_at),
        (JobState::Done, None, 201)
    );
    assert_eq!(done.failures, 0);
    book.jobs().reopen("k", 300, 202).await.unwrap();
    book.jobs().fail("k", "refused", 301).await.unwrap();
    assert_eq!(
        known(book.as_mut(), "k").await.last_error.as_deref(),
        Some("refused")
    );
    book.jobs().reopen("k", 300, 302).await.unwrap();
    assert_eq!(known(book.as_mut(), "k").await.state, JobState::Planned);
    book.save().await.unwrap();
}

/// Tries every transition from every state. Only those in the diagram on [`JobState`] may succeed.
pub async fn every_forbidden_change_is_refused(store: Arc<dyn Store>) {
    use JobState::{Done, Failed, Missed, Planned, Running};
    let changes: [(&str, &[JobState], JobState); 6] = [
        ("claim", &[Planned], Running),
        ("signed", &[Running], Running),
        ("finish", &[Planned, Running], Done),
        ("retry", &[Running], Planned),
        ("fail", &[Planned, Running], Failed),
        ("reopen", &[Planned, Done, Failed, Missed], Planned),
    ];
    for (verb, from, to) in changes {
        for state in JobState::ALL {
            let mut book = store.begin().await.unwrap();
            bring_to(book.as_mut(), state).await;
            let outcome = change(book.as_mut(), verb).await;
            let after = known(book.as_mut(), "k").await.state;
            if from.contains(&state) {
                outcome.unwrap();
                assert_eq!(after, to, "{verb} from {state:?}");
            } else {
                assert!(
                    matches!(outcome, Err(StoreError::Conflict { .. })),
                    "{verb} from {state:?}"
                );
                assert_eq!(after, state, "{verb} from {state:?}");
            }
            book.cancel().await.unwrap();
        }
        let mut book = store.begin().await.unwrap();
        assert!(
            matches!(
                change(book.as_mut(), verb).await,
                Err(StoreError::Unknown { .. })
            ),
            "{verb}"
        );
        book.cancel().await.unwrap();
    }
}

/// However a late attempt ends, the job is missed again, keeps its sentence, and is never deleted.
pub async fn stays_missed(store: Arc<dyn Store>) {
    for verb in ["finish", "retry", "fail"] {
        let mut book = store.begin().await.unwrap();
        bring_to(book.as_mut(), JobState::Missed).await;
        for step in ["reopen", "claim", verb] {
            change(book.as_mut(), step).await.unwrap();
        }
        assert_eq!(book.jobs().forget(1_000, 10).await.unwrap(), 0);
        let after = known(book.as_mut(), "k").await;
        assert_eq!(after.state, JobState::Missed, "{verb}");
        assert_eq!(after.last_error.as_deref(), Some("lost"), "{verb}");
        book.cancel().await.unwrap();
    }
}

async fn bring_to(book: &mut dyn Repository, state: JobState) {
    book.jobs().plan(roll_up("k"), 1).await.unwrap();
    match state {
        JobState::Planned => {}
        JobState::Running => drop(book.jobs().claim("k", 2).await.unwrap()),
        JobState::Done => book.jobs().finish("k", 2).await.unwrap(),
        JobState::Failed => book.jobs().fail("k", "no", 2).await.unwrap(),
        JobState::Missed => assert!(book.jobs().miss("k", "lost", 2).await.unwrap()),
    }
}

async fn change(book: &mut dyn Repository, verb: &str) -> Result<(), StoreError> {
    match verb {
        "claim" => book.jobs().claim("k", 9).await.map(drop),
        "signed" => book.jobs().signed("k", &tx(), 9).await,
        "finish" => book.jobs().finish("k", 9).await,
        "retry" => {
            let attempt = FailedAttempt {
                not_before: 10,
                error: "later",
                paid: false,
                foreseen: false,
            };
            book.jobs().retry("k", attempt, 9).await
        }
        "fail" => book.jobs().fail("k", "no", 9).await,
        _ => book.jobs().reopen("k", 10, 9).await,
    }
}

pub async fn listed(store: Arc<dyn Store>) {
    let mut book = store.begin().await.unwrap();
    for number in 0..5 {
        book.jobs()
            .plan(roll_up(&format!("k{number}")), 1)
            .await
            .unwrap();
    }
    let other = NewJob {
        kind: "refresh".to_owned(),
        proposal: None,
        not_before: 5,
        ..roll_up("other")
    };
    book.jobs().plan(other, 1).await.unwrap();
    book.jobs().finish("k3", 2).await.unwrap();

    let mut keys = Vec::new();
    let mut page = PageRequest::first(4);
    loop {
        let found = book.jobs().list(&JobFilter::default(), page).await.unwrap();
        keys.extend(found.items.into_iter().map(|job| job.key));
        match found.next {
            Some(mark) => page = page.after(mark),
            None => break,
        }
    }
    assert_eq!(keys, ["k0", "k1", "k2", "k3", "k4", "other"]);
    let filter = JobFilter {
        state: Some(JobState::Planned),
        kind: Some("roll_up".to_owned()),
        group: Some("wasm1cell".to_owned()),
        proposal: Some(7),
    };
    let found = book
        .jobs()
        .list(&filter, PageRequest::latest(2))
        .await
        .unwrap();
    let keys: Vec<&str> = found.items.iter().map(|job| job.key.as_str()).collect();
    assert_eq!(keys, ["k4", "k2"]);
    assert!(found.next.is_some());
    let due = book.jobs().due(100, 10).await.unwrap();
    assert_eq!(due[0].key, "other", "the longest waiting comes first");
    assert_eq!(book.jobs().count(JobState::Planned).await.unwrap(), 5);
    assert_eq!(book.jobs().count(JobState::Done).await.unwrap(), 1);
    book.cancel().await.unwrap();
}
