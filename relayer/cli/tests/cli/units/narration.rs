//! How `demo` prints a story.

use folkmoot::demo::{Narrator, StepReport, WIDTH};
use folkmoot::{CliError, Output, Report};
use folkmoot_stories::{Step, Story, StoryError};

fn story() -> &'static Story {
    Story::all().next().unwrap()
}

#[test]
fn a_story_mismatch_is_distinguished_from_closed_output() {
    let differs = || {
        Err(StoryError::Differs {
            what: "the sum".to_owned(),
            expected: "2".to_owned(),
            found: "3".to_owned(),
        })
    };
    let mut output = Output::to(true, Box::new(std::io::sink()));
    let error = Narrator::of(&mut output, story())
        .end(differs())
        .unwrap_err();
    assert!(error.chain().contains("expected 2, but found 3"), "{error}");
    let narrator = Narrator::of(&mut output, story());
    narrator.write_error.replace(Some(CliError::Closed));
    let untold = StoryError::Untold {
        reason: "nobody reads".to_owned(),
    };
    assert!(matches!(narrator.end(Err(untold)), Err(CliError::Closed)));
}

#[test]
fn a_step_is_printed_after_its_time_and_wrapped_to_fit() {
    let step = Step {
        step: "voted",
        told: "many words ".repeat(30),
        day: 3,
        at: "2026-06-04T09:02:10Z".to_owned(),
        ..Step::default()
    };
    let words = StepReport {
        step: &step,
        lasting: false,
    }
    .words();
    let lines: Vec<&str> = words.lines().collect();
    assert!(lines[0].starts_with("Day 3, 09:02   many words"), "{words}");
    assert!(lines[1].starts_with("               many words"), "{words}");
    assert!(
        lines.iter().all(|line| line.chars().count() <= WIDTH),
        "{words}"
    );
}
