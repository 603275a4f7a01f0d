//! Every row of a list is a person, or is skipped for a reason and can be included.

use folkmoot_input::members::{Chooser, LayoutAnswers, Meaning, MemberList, Notice, SkipReason};
use test_support::dice::Dice;
use test_support::effort::cases;

fn read(text: &str, answers: LayoutAnswers) -> MemberList {
    let chooser = Chooser {
        today: jiff::civil::date(2028, 1, 1),
        currency: "EUR",
        answers,
        choose: &|column| column.meaning.or(Some(Meaning::Unused)),
    };
    MemberList::parse_with(text, chooser)
}

/// Returns the names in the order of their rows, and checks that no row has a problem.
fn names(mut list: MemberList) -> Vec<String> {
    let mut people = list.take_without_email();
    people.extend(list.members().unwrap().0);
    people.sort_by_key(|person| person.line);
    people.into_iter().map(|person| person.name).collect()
}

struct RandomList {
    text: String,
    /// The lines that have content, apart from the headings.
    filled_lines: Vec<usize>,
    /// Each person's line and name, and whether she must be taken without a tick.
    people: Vec<(usize, String, bool)>,
}

fn random_list(dice: &Dice) -> RandomList {
    let delimiter = dice.pick(&[",", ";", "\t"]);
    let mut columns = vec!["Name", "Owes"];
    columns.extend(dice.maybe("Unit"));
    columns.extend((!dice.one_in(4)).then_some("Email"));
    columns.extend(dice.maybe("Notes"));
    let turn = dice.below(columns.len());
    columns.rotate_left(turn);
    let row = |cell: &dyn Fn(&str) -> String| {
        let cells: Vec<_> = columns.iter().map(|column| cell(column)).collect();
        cells.join(delimiter)
    };
    let mut lines: Vec<String> = Vec::new();
    let title = dice.pick(&["Garden club".to_owned(), format!("Members{delimiter}2028")]);
    lines.extend(dice.maybe(title));
    lines.extend(dice.maybe(String::new()));
    lines.push(row(&str::to_owned));
    let headings = lines.len();
    let mut people = Vec::new();
    for number in 0..1 + dice.below(12) {
        let first = dice.pick(&["Ada", "Suma", "Total", "Seán", "Left"]);
        let name = format!("{first} Moss{}", "a".repeat(number));
        let person = row(&|column| match column {
            "Name" => name.clone(),
            "Unit" => format!("{}{number}", dice.pick(&["#", "", "# "])),
            "Email" if dice.one_in(2) => format!("p{number}@example.org"),
            "Email" => dice.pick(&["", "none", "by post"]).to_owned(),
            "Notes" => dice
                .pick(&["", "Former treasurer", "Left a key"])
                .to_owned(),
            _ => dice.pick(&["", "20", "0"]).to_owned(),
        });
        let is_commented = columns[0] == "Name" && dice.one_in(6);
        lines.push(format!("{}{person}", if is_commented { "#" } else { "" }));
        people.push((lines.len(), name, !is_commented && first != "Total"));
        let only_amount = |label: &'static str| {
            row(&|column| match column {
                "Name" => label.to_owned(),
                "Owes" => "45".to_owned(),
                _ => String::new(),
            })
        };
        lines.extend(match dice.below(10) {
            0 => Some("# the \"old side".to_owned()),
            1 => Some(row(&str::to_owned)),
            2 => Some(only_amount("Total")),
            3 => Some(only_amount("")),
            4 => Some(String::new()),
            _ => None,
        });
    }
    let numbered = (1..).zip(&lines);
    let filled = numbered.filter(|(number, line)| *number != headings && !line.is_empty());
    RandomList {
        filled_lines: filled.map(|(number, _)| number).collect(),
        text: lines.join(dice.pick(&["\n", "\r\n"])),
        people,
    }
}

#[test]
fn the_people_and_the_skipped_rows_add_up_to_the_list() {
    for seed in 0..cases(400, 20_000) {
        let random = random_list(&Dice::new(seed as u64 * 1_000));
        let context = format!("seed {seed}:\n{}", random.text);
        let mut list = read(&random.text, LayoutAnswers::default());
        let skipped = list.take_skipped();
        let taken: Vec<_> = list.people().map(|person| person.line).collect();
        let mut lines = taken.clone();
        lines.extend(skipped.iter().map(|row| row.line));
        lines.sort_unstable();
        assert_eq!(lines, random.filled_lines, "{context}");
        for question in list.take_questions() {
            let answer = question.suggested.map(|answer| answer.name());
            assert!(matches!(answer, None | Some("voter")), "{context}");
        }

        let is_person = |line: usize| random.people.iter().any(|(own, ..)| *own == line);
        for (line, _, needs_no_tick) in &random.people {
            assert!(taken.contains(line) || !needs_no_tick, "{context}");
        }
        let ticked = skipped.into_iter().filter(|row| is_person(row.line));
        list.include(ticked.filter_map(|row| row.person).collect());
        let expected: Vec<_> = random.people.into_iter().map(|(_, name, _)| name).collect();
        assert_eq!(names(list), expected, "{context}");
    }
}

#[test]
fn a_first_row_without_known_headings_can_be_a_person() {
    let text = "Allotments\nIda Roß,none\nAl Bell,al@example.org\nJo Kerr,jo@example.org";
    let list = read(text, LayoutAnswers::default());
    assert_eq!(list.doubts().first_row, Some(2));
    let answers = LayoutAnswers {
        starts_with_person: true,
        ..LayoutAnswers::default()
    };
    assert_eq!(
        names(read(text, answers)),
        ["Ida Roß", "Al Bell", "Jo Kerr"]
    );
    let (_, notices) = MemberList::parse(text).members().unwrap();
    assert!(notices.contains(&Notice::SkippedLines(vec![1, 2])));
}

#[test]
fn a_list_without_headings_loses_no_line() {
    let text = "Ida Roß\nAl Bell,al@example.org\n#Jo Kerr,jo@example.org\nDi Holt,none";
    let mut list = read(text, LayoutAnswers::default());
    let skipped = list.take_skipped();
    let reasons: Vec<_> = skipped.iter().map(|row| row.reason).collect();
    let no_address = SkipReason::NoAddress;
    assert_eq!(reasons, [no_address, SkipReason::Comment, no_address]);
    list.include(skipped.into_iter().filter_map(|row| row.person).collect());
    assert_eq!(names(list), ["Ida Roß", "Al Bell", "Jo Kerr", "Di Holt"]);
}

#[test]
fn a_numbered_row_without_an_address_is_a_person_on_the_command_line_too() {
    let text = "Flat,Name,Email\n#1,Al Bell,al@example.org\n#2,Ida Roß,";
    assert_eq!(names(MemberList::parse(text)), ["Al Bell", "Ida Roß"]);
}

#[test]
fn a_row_can_hold_two_people_or_two_addresses() {
    let text = "Name;Email;Owes;Name 2;Email 2\nAl Bell;al@example.org, al@example.net;5;Jo Bell;\nIda;;;;";
    let list = read(text, LayoutAnswers::default());
    assert!(list.doubts().second_people.is_some());
    assert_eq!(names(list), ["Al Bell", "Ida"]);
    let answers = LayoutAnswers {
        takes_second_people: true,
        ..LayoutAnswers::default()
    };
    let mut list = read(text, answers);
    let on_paper = list.take_without_email();
    assert_eq!((&*on_paper[1].name, on_paper[1].line), ("Jo Bell", 5));
    assert_eq!(on_paper[1].details.amounts, []);
    let (members, notices) = list.members().unwrap();
    assert_eq!(members[0].email.as_deref(), Some("al@example.org"));
    assert_eq!(notices, [Notice::SeveralAddresses(vec![2])]);
}
