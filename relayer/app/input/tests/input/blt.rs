//! BLT files as councils, counting programs and spreadsheets write them.

use folkmoot_input::blt::parse;
use folkmoot_input::decode;

const FILE: &str = "3 2\n4 1 3 0\n2 2 0\n0\n\"Ada\"\n\"Ben\"\n\"Zoë\"\n\"Board\"\n";

#[test]
fn withdrawn_candidates_are_removed_from_the_ballots() {
    for withdrawal in ["-1 -2", "-2\n-1", "[withdrawn 1 2]"] {
        let election = parse(&FILE.replace("3 2", &format!("3 2\n{withdrawal}"))).unwrap();
        assert_eq!((election.title.as_str(), election.places), ("Board", 2));
        assert_eq!(election.withdrawn.len(), 2);
        assert_eq!(election.candidates[0].number, 3);
        let ballots: Vec<_> = election
            .ballots
            .into_iter()
            .map(|ballot| (ballot.count, ballot.ranking))
            .collect();
        assert_eq!(ballots, [(4, vec![0]), (2, vec![])]);
    }
}

#[test]
fn layout_and_comments_make_no_difference() {
    let expected = parse(FILE).unwrap();
    for text in [
        FILE.replace('"', ""),
        FILE.replace(' ', "\t\u{a0}"),
        FILE.replace('\n', ",,\r\n\n  "),
        FILE.replace('\n', " #a \"comment\n# 1 2 0\n"),
        FILE.replace('\n', " /* 1 2 0\n 0 # */\n"),
        FILE.replace("\"\n", "\" "),
        FILE.replacen("\"\n", "\" ", 2),
        FILE.replace("4 1 3", "(box 7) 4 1 - 3"),
        format!("```\n{FILE}A note with a \"\n```"),
    ] {
        assert_eq!(parse(&text).as_ref(), Ok(&expected), "{text}");
    }
}

#[test]
fn encodings_make_no_difference() {
    let marked = format!("\u{feff}{}", FILE.replace('\n', "\r\n"));
    let utf_16 = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [marked.into_bytes(), utf_16] {
        assert_eq!(
            parse(&decode(&bytes).unwrap()).unwrap(),
            parse(FILE).unwrap()
        );
    }
}

#[test]
fn names_are_read_with_any_quoting() {
    for (line, name, party) in [
        ("Ada KING (Grn) # first", "Ada KING (Grn)", None),
        ("Plan #2", "Plan #2", None),
        ("“Ada King”", "Ada King", None),
        (r#""No # /* comment""#, "No # /* comment", None),
        (r#""Ada" "Green, Left""#, "Ada", Some("Green, Left")),
        (r#""Ada" """#, "Ada", None),
        (r#""""Ada"" ""Green"" ""#, "Ada", Some("Green")),
        (r#""Grn ""Ada""""#, r#"Grn "Ada""#, None),
        (r#""Augusta "Ada" King""#, r#"Augusta "Ada" King"#, None),
        ("# ALTERNATIVE NAME 1: Ada", "Ada", None),
    ] {
        let election = parse(&format!("2 1\n0\n{line}\nBen\nChair")).unwrap();
        let first = &election.candidates[0];
        assert_eq!((first.name.as_str(), first.party.as_deref()), (name, party));
        assert_eq!(election.title, "Chair");
    }
}

#[test]
fn errors_name_the_line_and_the_value() {
    for (old, new, message) in [
        ("3 2", "3 0", "line 1: expected the numbers of candidates"),
        ("3 2", "4 2", "each of the 4 candidates"),
        ("3 2", "4000000000 2", "but has only 4"),
        ("2 2 0", "2 4 0", "from 1 to 3, but found “4”"),
        ("2 2 0", "2 2 0 1 0", "from 1 to 3, but found “0”"),
        ("2 2 0", "2 2 2 0", "line 3: candidate 2 appears more"),
        ("2 2 0", "2 1=2 0", "line 3: “1=2” ranks"),
        ("2 2 0", "2 2", "line 3: a ballot must end with 0"),
        ("2 2 0", "1.5 2 0", "found “1.5”"),
        ("2 2 0", "-2 1 0", "line 3: expected a withdrawn"),
        ("2 2 0", "[tie 1 2 3]", "line 3: the only supported"),
        ("2 2 0", "0\n2 2 0", "line 4: this ballot comes after"),
        ("2 2 0", "/*", "line 3: a comment starts"),
        ("Ben\"", "Ben", "line 6: a quotation mark"),
        ("Ben", "", "line 6: candidate 2 has no name"),
        ("\"Ben\"", "# ALTERNATIVE NAME 3: B", "that of candidate 3"),
    ] {
        let error = parse(&FILE.replace(old, new)).unwrap_err().to_string();
        assert!(error.contains(message), "{new}: {error}");
    }
}

#[test]
fn a_truncated_file_is_refused() {
    for (end, _) in FILE.trim_end().char_indices() {
        assert!(parse(&FILE[..end]).is_err(), "{end}");
    }
}

#[test]
fn a_damaged_file_never_yields_an_unknown_candidate() {
    let junk = [
        "\"",
        "“",
        "#",
        "/*",
        "*/",
        "-",
        "\n",
        " 0",
        "9",
        "(",
        "\n-3\n",
        "18446744073709551615",
    ];
    for (at, _) in FILE.char_indices() {
        for pair in junk
            .iter()
            .flat_map(|first| junk.map(|second| [*first, second].concat()))
        {
            if let Ok(election) = parse(&[&FILE[..at], &pair, &FILE[at..]].concat()) {
                let mut ranked = election.ballots.iter().flat_map(|ballot| &ballot.ranking);
                assert!(ranked.all(|index| *index < election.candidates.len()));
            }
        }
    }
}

#[test]
fn a_party_that_is_quoted_inside_every_name_is_split_off() {
    let names = "\"Ida ROSS \"\"Green\"\"\"\n\"Al \"\"Sandy\"\" BELL \"\"Labour, Co-op\"\"\"\n\"Jo KERR \"\"\"\"\"";
    let election = parse(&format!("3 1\n2 1 0\n0\n{names}\nWard 9")).unwrap();
    let read = election
        .candidates
        .iter()
        .map(|one| (&*one.name, one.party.as_deref()));
    let expected = [
        ("Ida ROSS", Some("Green")),
        ("Al \"Sandy\" BELL", Some("Labour, Co-op")),
        ("Jo KERR", None),
    ];
    assert_eq!(read.collect::<Vec<_>>(), expected);
}
