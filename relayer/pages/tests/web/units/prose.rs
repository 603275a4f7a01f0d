//! The formatting of members' texts.

use folkmoot_pages::internal::Prose;

fn inner(prose: &Prose) -> String {
    let html = prose.to_string();
    let (_, inner) = html.split_once('>').unwrap();
    inner.trim_end().strip_suffix("</div>").unwrap().to_owned()
}

#[test]
fn a_comment_has_formatting_links_and_mentions_but_no_markup_of_its_own() {
    let link =
        r#"<a href="https://a.coop/x_y_z" rel="nofollow noreferrer">https://a.coop/x_y_z</a>"#;
    for (text, expected) in [
        (
            "**Yes**, *but*\n`2<3`",
            "<p><strong>Yes</strong>, <em>but</em><br><code>2&#60;3</code></p>",
        ),
        ("- eggs\n- milk", "<ul><li>eggs</li><li>milk</li></ul>"),
        ("See https://a.coop/x_y_z.", &format!("<p>See {link}.</p>")),
        (
            "[bank](https://a.coop/x_y_z)",
            &format!("<p>bank ({link})</p>"),
        ),
        (
            "[x](javascript:alert(1))",
            "<p>[x](javascript:alert(1))</p>",
        ),
        (
            "<script>x</script>",
            "&#60;script&#62;x&#60;/script&#62;<p></p>",
        ),
        ("2024. A good year", "2024. A good year<p></p>"),
        ("[a]: b", "<p>[a]: b</p>"),
        (
            "@Ann Lee, @Annie, bob@Ann.org",
            r#"<p><b class="mention">@Ann Lee</b>, @Annie, bob@Ann.org</p>"#,
        ),
    ] {
        let prose = Prose::formatted(text, &|name| ["Ann", "Ann Lee"].contains(&name));
        assert_eq!(inner(&prose), expected);
    }
}

#[test]
fn a_proposal_shows_every_character() {
    assert_eq!(
        inner(&Prose::plain("2*3*4\n[a]: <b>")),
        "<p>2*3*4\n[a]: &#60;b&#62;</p>"
    );
}
