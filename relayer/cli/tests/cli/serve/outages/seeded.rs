//! Random outages and suspensions during a week in which silence would approve each group's payment.

use std::ops::Range;

use test_support::dice::Dice;

use super::{Computer, Groups};

/// The days until each payment is due.
const WEEK: usize = 7;

/// A payment that Ann alone has voted for.
struct Payment {
    payer: String,
    number: u64,
    /// The group whose members could stop it.
    silent: String,
    /// The days that they have for that.
    days: usize,
    /// A waiting period is extended, whereas a vote or a review must be repeated.
    can_wait: bool,
    /// The days on which the host suspends `silent`.
    suspension: Range<usize>,
}

fn some_days(dice: &Dice) -> Range<usize> {
    let start = dice.below(WEEK);
    let length = dice.pick(&[0, 0, 1, 1, 2, 5]);
    start..WEEK.min(start + length)
}

fn open_payments(groups: &Groups, dice: &Dice) -> Vec<Payment> {
    let pair = groups.pair("Pair", &[]);
    let careful = groups.create("Careful", &["--delay", "7d"]);
    let (joint, partner) = groups.joint("Joint");
    let (team, funders, reviewed) = groups.with_review();
    let payment = |payer: &str, number, silent: &str| Payment {
        payer: payer.to_owned(),
        number,
        silent: silent.to_owned(),
        // A member group's vote ends four days before the joint vote.
        days: if payer == joint { WEEK - 4 } else { WEEK },
        can_wait: payer == careful,
        suspension: some_days(dice),
    };
    let delayed = groups.open_payment(&careful);
    groups.reaches(&careful, delayed, "delayed");
    vec![
        payment(&pair, groups.open_payment(&pair), &pair),
        payment(&careful, delayed, &careful),
        payment(&joint, groups.open_payment(&joint), &partner),
        payment(&team, reviewed, &funders),
    ]
}

/// Returns how many payments had to be made, and how many had to be held back.
#[expect(clippy::print_stdout, reason = "a failed test shows its history")]
fn live_a_week(seed: u64) -> (usize, usize) {
    let dice = Dice::new(seed);
    let computer = Computer::trusted_on_day(-20);
    let groups = Groups::on(&computer);
    let payments = open_payments(&groups, &dice);
    let outage = some_days(&dice);
    for (day, date) in (0..=WEEK).zip(-19..) {
        for payment in payments.iter().filter(|one| !one.suspension.is_empty()) {
            if [payment.suspension.start, payment.suspension.end].contains(&day) {
                groups.set_suspended(&payment.silent, payment.suspension.start == day);
            }
        }
        if outage.contains(&day) {
            computer.sleep_for_days(1);
        } else if day < WEEK {
            computer.set_day(date);
        }
        groups.site.wait_until_ready();
    }

    let (mut made, mut held) = (0, 0);
    for payment in &payments {
        let is_lost = |day: &usize| outage.contains(day) || payment.suspension.contains(day);
        let lost: Vec<usize> = (0..payment.days).filter(is_lost).collect();
        println!("seed {seed}: {} lost the days {lost:?}", payment.silent);
        // Between these two cases, the result depends on seconds.
        if lost.len() > payment.days / 2 || lost.contains(&(payment.days - 1)) {
            groups.assert_unpaid(&payment.payer, payment.number, "the site was down or");
            held += 1;
        } else if lost.iter().all(|day| day + lost.len() + 2 <= payment.days)
            && lost.len() * 2 < payment.days
        {
            groups.reaches(&payment.payer, payment.number, "executed");
            made += 1;
        }
    }
    computer.set_day(-4);
    for payment in payments.iter().filter(|one| one.can_wait) {
        groups.reaches(&payment.payer, payment.number, "executed");
    }
    (made, held)
}

#[test]
#[ignore = "a long search, which .ci/full runs"]
fn silence_approves_a_payment_only_if_members_could_answer() {
    let first: u64 = std::env::var("FOLKMOOT_SEED").map_or(1, |seed| seed.parse().unwrap());
    let (mut made, mut held) = (0, 0);
    for seed in first.. {
        let week = live_a_week(seed);
        (made, held) = (made + week.0, held + week.1);
        if made >= 6 && held >= 6 {
            break;
        }
    }
}
