//! The offices, dates and amounts in a founder's list.

use folkmoot_input::AmountFormat;
use folkmoot_input::members::ListedOffice::{Other, Usual};
use folkmoot_input::members::{
    Chooser, LayoutAnswers, Meaning, Member, MemberList, Notice, StatusAnswer, days_in,
    order_of_days,
};
use folkmoot_input::statement::DateOrder;

fn guessed(text: &str) -> MemberList {
    let chooser = Chooser {
        today: jiff::civil::date(2028, 1, 1),
        currency: "EUR",
        answers: LayoutAnswers::default(),
        choose: &|column| column.meaning,
    };
    MemberList::parse_with(text, chooser)
}

fn rows(text: &str) -> Vec<Member> {
    guessed(text).members().unwrap().0
}

#[test]
fn a_cell_can_name_several_offices() {
    for (cell, expected) in [
        (
            "Secretary-Treasurer",
            vec![Usual("secretary"), Usual("treasurer")],
        ),
        ("Chair of the Board", vec![Usual("chair"), Usual("board")]),
        ("Director (President)", vec![Usual("board"), Usual("chair")]),
        ("Tesorero/a", vec![Usual("treasurer")]),
        ("Former treasurer", vec![Other("Former treasurer".into())]),
        (
            "Vice-chair, trustee",
            vec![Other("Vice-chair".into()), Usual("board")],
        ),
        (
            "Vice chair & Director",
            vec![Other("Vice chair".into()), Usual("board")],
        ),
        ("Health and safety", vec![Other("Health and safety".into())]),
        ("Chair - Finance", vec![Other("Chair - Finance".into())]),
        ("Honorary Treasurer", vec![Usual("treasurer")]),
        (
            "Treasurer (former)",
            vec![Other("Treasurer (former)".into())],
        ),
        ("N/A", vec![]),
        ("Member", vec![]),
    ] {
        let list = format!("Name;Email;Office\nJo;jo@example.org;{cell}");
        assert_eq!(rows(&list)[0].details.offices, expected, "{cell}");
    }
}

#[test]
fn a_column_of_roles_keeps_its_other_meanings() {
    let list = "Name,Email,Role,Board\nJo,jo@example.org,Chair,x\nAl,al@example.org,Observer,";
    let read = rows(list);
    assert_eq!(read[0].details.offices, [Usual("chair"), Usual("board")]);
    assert!(read[1].details.offices.is_empty());
    assert_eq!(
        guessed(list).take_questions()[0].suggested,
        Some(StatusAnswer::Observer)
    );
    let questions = guessed(&list.replace("Observer", "Junior")).take_questions();
    assert_eq!(
        questions
            .iter()
            .map(|question| question.value.as_str())
            .collect::<Vec<_>>(),
        ["Junior"]
    );
}

#[test]
fn the_end_of_a_term_isnt_the_end_of_a_membership() {
    let list = "Name,Email,Office,Expires\nJo,jo@example.org,Chair,2028\nAl,al@example.org,,";
    assert_eq!(rows(list)[0].details.term_end.as_deref(), Some("2028"));
    assert_eq!(rows(list)[0].details.left_on, None);
    let everybody_expires = rows(&format!("{list}2027"));
    assert_eq!(everybody_expires[0].details.term_end, None);
    assert_eq!(guessed(&format!("{list}2027")).columns()[3].meaning, None);
}

#[test]
fn totals_are_skipped_with_a_notice() {
    let list = "Name;Email;Capital (€);Arrears 2026\nJo;jo@example.org;100;5\nTOTAL:;;100;5\n;;100;\nTotal share capital;;100;";
    let (members, notices) = guessed(list).members().unwrap();
    assert_eq!(members.len(), 1);
    assert_eq!(
        members[0].details.amounts.last(),
        Some(&(Meaning::Owed, "5".to_owned()))
    );
    assert_eq!(notices, [Notice::SkippedLines(vec![3, 4, 5])]);
}

#[test]
fn a_row_that_counts_the_people_is_no_member() {
    for total in ["Total,2", "Total members,2", "TOTAL: 2,", "Total,"] {
        let list = format!("Name,Email\nJo,jo@example.org\nSuma,suma@example.org\n{total}");
        let (members, notices) = guessed(&list).members().unwrap();
        assert_eq!(members.len(), 2, "{total}");
        assert!(notices.contains(&Notice::SkippedLines(vec![4])), "{total}");
    }
    let people = guessed("Name,Email\nJo,jo@example.org\nSuma,\nTotal Mobility,");
    assert_eq!(people.people().count(), 3);
}

#[test]
fn a_date_may_be_a_month_or_a_year() {
    for cell in [
        "31.05.2028",
        "May 2028",
        "May-28",
        "Mai 28",
        "5/28",
        "05/2028",
        "2028-05",
        "mayo de 2028",
        "46904",
        "2028-May-31",
        "June 2025 – May 2028",
        "2025-06-01 - 2028-05-31",
        "1/6/2025-31/5/2028",
        "until May 2028",
    ] {
        let (_, last) = days_in(cell, DateOrder::DayFirst).unwrap();
        assert_eq!(last.to_string(), "2028-05-31", "{cell}");
    }
    let (first, last) = days_in("2025-28", DateOrder::DayFirst).unwrap();
    assert_eq!((first.year(), last.year()), (2025, 2028));
    for cell in ["13/28", "next AGM", "2028-13", "3 years"] {
        assert_eq!(days_in(cell, DateOrder::DayFirst), None, "{cell}");
    }
    assert_eq!(order_of_days(&["2019", "3/4/20"]), Err("3/4/20"));
    assert_eq!(
        order_of_days(&["3/4/20", "3/14/20"]),
        Ok(DateOrder::MonthFirst)
    );
}

#[test]
fn amounts_are_read_as_spreadsheets_format_them() {
    let format = AmountFormat::new("EUR", 2, '.');
    for (cell, cents) in [
        ("1,500", Some(150_000)),
        ("1.500 €", Some(150_000)),
        ("1.500,00", Some(150_000)),
        ("50,-", Some(5_000)),
        ("(€20.00)", Some(-2_000)),
        ("€ -20", Some(-2_000)),
        ("20-", Some(-2_000)),
        ("33.333", None),
        ("$20", None),
    ] {
        assert_eq!(format.read_cell(cell).ok(), cents, "{cell}");
    }
}

#[test]
fn arrears_may_have_a_dated_heading_and_say_paid() {
    let read = rows(
        "Name;Email;Arrears as at 31 Dec 2026\nJo;jo@example.org;5\nAl;al@example.org;Paid up",
    );
    assert_eq!(
        read[0].details.amounts.last(),
        Some(&(Meaning::Owed, "5".to_owned()))
    );
    assert_eq!(read[1].details.amounts, [(Meaning::Owed, "0".to_owned())]);
}

#[test]
fn only_a_safe_guess_is_preselected() {
    for (headings, cells, expected) in [
        ("Share #;Paid in", "507;20", "? unused"),
        ("Arrears (weeks);Capital (EUR)", "3;20", "? share"),
        ("Owes 2027;Owes 2026", "3;20", "? ?"),
        ("Shares;Resigned", "2;2020-05-01", "share-count left-on"),
        (
            "Status;Newsletter;Notes",
            "Cadet;no;Died in May",
            "status unused status",
        ),
        ("Paid until;Expires", "2027-06-30;2028-06-30", "? unused"),
        ("Year left school;Date left", "1988;2020", "? left-on"),
        ("Former address;Is deceased", "1 High St;no", "? status"),
        ("Owes (USD);Capital £", "20;5", "? ?"),
    ] {
        let list = guessed(&format!("Name;Email;{headings}\nJo;jo@example.org;{cells}"));
        let meanings = list.columns()[2..]
            .iter()
            .map(|column| column.meaning.map_or("?", Meaning::name));
        assert_eq!(
            meanings.collect::<Vec<_>>().join(" "),
            expected,
            "{headings}"
        );
    }
}

#[test]
fn only_a_whole_status_preselects_that_somebody_has_left() {
    for (heading, cell, expected) in [
        ("Status", "Resigned", Some(StatusAnswer::Left)),
        ("Notes", "Deceased", Some(StatusAnswer::Left)),
        ("Status", "Resigned as chair", None),
        ("Notes", "Former treasurer", None),
        ("Side", "Left", None),
    ] {
        let text = format!("Name;Email;{heading}\nJo;jo@example.org;{cell}");
        let questions = guessed(&text).take_questions();
        assert_eq!(questions[0].suggested, expected, "{heading}: {cell}");
        let (unasked, _) = MemberList::parse(&text).members().unwrap();
        assert_eq!(unasked[0].lapsed.is_some(), expected.is_some(), "{cell}");
    }
}

#[test]
fn an_amount_may_have_the_abbreviation_of_its_own_currency() {
    for (currency, cell, expected) in [
        ("SEK", "2 400,00 kr", Some(240_000)),
        ("SEK", "-150 kr", Some(-15_000)),
        ("DKK", "kr. 1.250,50", Some(125_050)),
        ("DKK", "1.250 kr.", Some(125_000)),
        ("PLN", "12,50 zł", Some(1_250)),
        ("EUR", "20 kr", None),
    ] {
        let read = AmountFormat::new(currency, 2, '.').read_cell(cell);
        assert_eq!(read.ok(), expected, "{cell}");
    }
}

#[test]
fn a_choice_overrules_every_guess() {
    let chosen = [
        Meaning::Unused,
        Meaning::LastName,
        Meaning::Name,
        Meaning::Email,
        Meaning::Email,
        Meaning::Unused,
    ];
    let chooser = Chooser {
        today: jiff::civil::date(2028, 1, 1),
        currency: "EUR",
        answers: LayoutAnswers::default(),
        choose: &|column| Some(chosen[column.index]),
    };
    let text = "Name;Suku;Etu;Email;Koti;Status\nPlot 4;Aho;Eeva;n/a;eeva@example.org;Expired";
    let mut list = MemberList::parse_with(text, chooser);
    assert_eq!(list.take_questions(), []);
    let (members, _) = list.members().unwrap();
    assert_eq!(members[0].name, "Eeva Aho");
    assert_eq!(members[0].email.as_deref(), Some("eeva@example.org"));
    assert_eq!(members[0].lapsed, None);
}

#[test]
fn people_need_no_address() {
    for text in [
        "Name,Email,Share\nSuma Rao,none,5\nAl,-,5",
        "Nombre;Correo\nSuma Rao;no tiene\nAl;Por carta. Tel. 600.112.233",
        "Members\nName;Share\nSuma Rao;5\nAl;5",
        "Name\nSuma Rao\nAl",
    ] {
        let on_paper = guessed(text).take_without_email();
        let names: Vec<_> = on_paper.iter().map(|person| person.name.as_str()).collect();
        assert_eq!(names, ["Suma Rao", "Al"], "{text}");
    }
}

#[test]
fn a_mistyped_address_is_kept_so_that_it_can_be_reported() {
    for cell in ["al.example.org", "al(at)example.org", "al@example", "#REF!"] {
        let members = rows(&format!("Name;Email\nBo;bo@example.org\nAl;{cell}"));
        assert_eq!(members[1].email.as_deref(), Some(cell));
    }
}
