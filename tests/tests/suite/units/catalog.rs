//! Finding a story.

use folkmoot_stories::Story;

#[test]
fn a_story_is_found_by_its_name() {
    for story in Story::all() {
        assert_eq!(story.name.parse::<&Story>().unwrap().name, story.name);
    }
    let error = "barbecue".parse::<&Story>().unwrap_err();
    assert_eq!(error.to_string(), "there is no story \"barbecue\"");
}
