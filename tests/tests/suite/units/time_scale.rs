//! Shortening a story's periods.

use folkmoot_api::charter::{Filling, Round, Stage};
use folkmoot_presets::Setting;
use folkmoot_rules::{Rule, Seconds};
use folkmoot_stories::TimeScale;
use folkmoot_stories::internal::{BUFFER, INTERNAL, JOINT, preset, simple};

#[test]
fn days_are_exact_so_that_sums_of_periods_hold_at_any_scale() {
    for factor in [1, 8_640, 17_280, 86_400] {
        let scale = TimeScale::new(factor).unwrap();
        let [internal, buffer, joint] = [INTERNAL, BUFFER, JOINT].map(|it| scale.on_chain(it));
        assert_eq!(internal.saturating_add(buffer), joint);
        assert_eq!(scale.in_story(joint), JOINT);
    }
    let charter = TimeScale::FAST.charter(simple(Rule::majority(), INTERNAL));
    let expected = Stage::Decide(Round::new(Rule::majority(), Seconds(30)));
    assert_eq!(charter.procedures[0].stages, [expected]);
    assert_eq!(charter.upstream.round.period, Seconds(30));
    assert_eq!(charter.relay_buffer, Seconds(40));
    assert_eq!(charter.execution_window, Seconds(300));
}

#[test]
fn role_and_resolving_periods_are_scaled() {
    let circle = preset("sociocratic-circle", &Setting::default()).unwrap();
    let scaled = TimeScale::FAST.charter(circle);
    let role = &scaled.roles[0];
    assert_eq!(role.term, Some(Seconds(1_820)));
    let window = Seconds(30);
    assert_eq!(role.filling, Filling::Acclamation { window });
    let round = scaled.procedures[0].round().unwrap();
    assert_eq!(round.resolving.unwrap().period, Seconds(70));
}

#[test]
fn a_scale_that_does_not_divide_a_day_is_refused() {
    for wrong in ["0", "7", "100000", "-1", "fast"] {
        let error = wrong.parse::<TimeScale>().unwrap_err().to_string();
        assert!(error.contains(&format!("time scale {wrong} ")), "{error}");
    }
    assert_eq!("8640".parse(), Ok(TimeScale::FAST));
}
