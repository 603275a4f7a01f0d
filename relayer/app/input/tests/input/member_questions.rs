//! The values in a list of members that may decide who votes.

use folkmoot_api::msg::Standing;
use folkmoot_input::members::{MemberList, Need, StatusAnswer};

fn list(headings: &str, [ida, al, jo]: [&str; 3]) -> MemberList {
    MemberList::parse(&format!(
        "Name,Email,{headings}\nIda,ida@example.org,{ida}\nAl,al@example.org,{al}\nJo,jo@example.org,{jo}"
    ))
}

#[test]
fn values_that_may_withhold_a_vote_are_asked_about() {
    for (heading, cells, expected) in [
        (
            "Status",
            ["Active", "Cadet", "CADET"],
            "Cadet Required [3, 4]",
        ),
        ("Status", ["Current", "Expired", ""], ""),
        ("Status", ["Full"; 3], "Full Advised [2, 3, 4]"),
        ("Newsletter", ["yes", "no", "yes"], ""),
        ("Has a key", ["x", "x", ""], ""),
        ("Member type", ["", "Guest", ""], "Guest Advised [3]"),
        ("Resigned", ["no", "", "last May"], "last May Required [4]"),
        ("Membership number", ["M7", "M8", "M9"], ""),
        ("State", ["NY", "CA", "NY"], ""),
    ] {
        let questions = list(heading, cells).take_questions();
        let open = questions
            .iter()
            .filter(|question| question.need > Need::Optional);
        let open = open.map(|question| {
            format!(
                "{} {:?} {:?}",
                question.value, question.need, question.lines
            )
        });
        assert_eq!(open.collect::<Vec<_>>().join("; "), expected, "{heading}");
    }
}

#[test]
fn any_column_can_be_explained_and_the_strictest_answer_applies() {
    let mut list = list("Luokka,Crew", ["aikuinen,Red", "nuori,Blue", "hakija,Red"]);
    for question in list.take_questions() {
        let answer = match question.value.as_str() {
            "nuori" => StatusAnswer::Observer,
            "hakija" => StatusAnswer::LeaveOut,
            "Blue" => StatusAnswer::Contributor,
            _ => StatusAnswer::Voter,
        };
        list.answer(&question, answer);
    }
    let read = list.people().map(|person| (&*person.name, person.standing));
    assert_eq!(
        read.collect::<Vec<_>>(),
        [("Ida", Standing::Core), ("Al", Standing::Observer)]
    );
}
