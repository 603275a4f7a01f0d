//! `folkmoot count` counts a ballot file with no chain and no home folder.

use serde_json::json;
use tempfile::TempDir;

use super::harness::{CommandOutput, assert_has, program};

const MANUAL: &str = include_str!("../../../../docs/concepts/counting.md");
const TIE: &str = "3 1\n-1\n2 1 2 0\n2 3 0\n5 1 0\n0\nAda\nBen\nCleo\nChair";

fn count(file: &str, flags: &str) -> CommandOutput {
    let folder = TempDir::new().unwrap();
    std::fs::write(folder.path().join("board.blt"), file).unwrap();
    let mut command = program(folder.path());
    command
        .env_remove("FOLKMOOT_HOME")
        .args(["count", "board.blt"]);
    CommandOutput::of(&command.args(flags.split_whitespace()).output().unwrap())
}

fn manual_block(index: usize) -> &'static str {
    let block = MANUAL.split("```text\n").nth(index + 1).unwrap();
    block.split_once("```").unwrap().0
}

#[test]
fn the_manual_shows_the_real_output() {
    assert_eq!(count(manual_block(0), "").text(), manual_block(1));
}

#[test]
fn json_has_the_rounds_and_the_winners() {
    let result = count(manual_block(0), "--method scottish-stv --json").json();
    assert_eq!(result["elected"], json!(["Ada", "Cleo"]));
    assert_eq!(result["quota"], 9);
    assert_eq!(result["rounds"][1]["surplus_of"], "Ada");
    assert_eq!(result["rounds"][1]["votes"][1], "5.76921");
    assert_eq!(result["lot_may_matter"], false);
}

#[test]
fn approval_counts_every_mark_and_applies_the_minimum() {
    let result = count(manual_block(0), "--method approval --json").json();
    assert_eq!(result["votes"], json!([13, 12, 8, 6]));
    assert_eq!(result["elected"], json!(["Ada", "Ben"]));
    let text = count(manual_block(0), "--method approval --min-votes 13").text();
    assert_has(&text, &["Not filled: 1 place", "Elected: Ada\n"]);
}

#[test]
fn a_tie_elects_nobody_until_a_lot_is_drawn() {
    for method in ["--method scottish-stv", "--method approval"] {
        let tied = count(TIE, method);
        assert_eq!(tied.code, 1, "{tied:?}");
        assert_has(
            &tied.stdout,
            &["4 valid ballots, 5 blank", "Ada has withdrawn"],
        );
        assert_has(&tied.stdout, &["Tied: Ben, Cleo", "Elected: nobody"]);
        assert_has(&tied.stderr, &["a tie (Ben, Cleo)", "--lot"]);
        let clear_winner = count("3 2\n5 1 0\n2 2 0\n2 3 0\n0\nAda\nBen\nCleo\nBoard", method);
        assert_has(
            &clear_winner.stdout,
            &["Tied: Ben, Cleo", "Not filled: 1 place", "Elected: Ada\n"],
        );
        for lot in ["3,2", "3,1,2"] {
            let text = count(TIE, &format!("{method} --lot {lot}")).text();
            assert_has(&text, &["(Ben, Cleo) was broken by lot", "Elected: Cleo"]);
            assert!(!text.contains("--lot"), "{text}");
        }
    }
}

#[test]
fn namesakes_are_told_apart() {
    let result = count(&TIE.replace("Cleo", "Ben"), "--lot 2,3 --json").json();
    assert_eq!(result["elected"], json!(["Ben (candidate 2)"]));
}

#[test]
fn mistakes_are_refused_with_their_cause() {
    let huge = TIE.replace("2 3 0", &format!("{} 2 0", u64::MAX));
    for (file, flags, message) in [
        (TIE, "--lot 2", "candidate 3 (Cleo) 0 times"),
        (TIE, "--lot 2,2,3", "candidate 2 (Ben) 2 times"),
        (TIE, "--lot 2,3,4", "numbered from 1 to 3"),
        (TIE, "--min-votes 2", "needs --method approval"),
        ("2 1\n1 3 0", "", "is not a valid BLT file: line 2"),
        (&huge, "--method approval", "at most 100000000000000 votes"),
    ] {
        assert_has(&count(file, flags).error(), &[message]);
    }
}
