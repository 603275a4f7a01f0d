//! The next step that `relay plan` shows for a job.

use folkmoot::internal::{Next, next};
use folkmoot_store::{Job, JobState};

#[test]
fn the_next_step_of_a_job_follows_from_its_stored_state() {
    let entry = |state, not_before| Job {
        key: "k".to_owned(),
        kind: "execute".to_owned(),
        group: "g".to_owned(),
        proposal: Some(7),
        state,
        attempts: 3,
        failures: 0,
        foreseen: false,
        not_before,
        last_error: Some("no".to_owned()),
        tx: None,
        created_at: 1,
        updated_at: 2,
    };
    let error = "no".to_owned();
    let table = [
        (JobState::Planned, 9, Next::Now),
        (
            JobState::Planned,
            11,
            Next::Waits {
                until: 11,
                error: error.clone(),
            },
        ),
        (JobState::Running, 9, Next::Running),
        (JobState::Done, 9, Next::Now),
        (JobState::Failed, 9, Next::GivenUp { error }),
    ];
    for (state, not_before, expected) in table {
        assert_eq!(next(Some(&entry(state, not_before)), false, 10), expected);
        assert_eq!(
            next(Some(&entry(state, not_before)), true, 10),
            Next::Skipped
        );
    }
    assert_eq!(next(None, false, 10), Next::Now);
}
