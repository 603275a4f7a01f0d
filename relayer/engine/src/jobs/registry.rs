//! Maps each planned job to its implementation.

use folkmoot_plan::Duty;

use super::perform::Perform;
use super::{
    carry_ballots, count_absent, end_venture, execute, fan_out, move_on, refer, refresh_weight,
    refuse_ballots, report_veto, roll_up, settle_books,
};

/// Returns the implementation of a planned job. Each is named after its [`folkmoot_plan::Kind`].
pub fn performer(duty: Duty) -> Box<dyn Perform> {
    match duty {
        Duty::FanOut { group, proposal } => Box::new(fan_out::FanOut { group, proposal }),
        Duty::RollUp { group, mirror, .. } => Box::new(roll_up::RollUp { group, mirror }),
        Duty::MoveOn { group, proposal } => Box::new(move_on::MoveOn { group, proposal }),
        Duty::Refer { group, proposal } => Box::new(refer::Refer { group, proposal }),
        Duty::Execute { group, proposal } => Box::new(execute::Execute { group, proposal }),
        Duty::EndVenture { group } => Box::new(end_venture::EndVenture { group }),
        Duty::SettleBooks { group } => Box::new(settle_books::SettleBooks { group }),
        Duty::ReportVeto { group, proposal } => {
            Box::new(report_veto::ReportVeto { group, proposal })
        }
        Duty::RefreshWeight { group, seat } => {
            Box::new(refresh_weight::RefreshWeight { group, seat })
        }
        Duty::CountAbsent {
            group,
            proposal,
            seats,
        } => Box::new(count_absent::CountAbsent {
            group,
            proposal,
            seats,
        }),
        Duty::CarryBallots {
            group,
            proposal,
            receipts,
            then_roll_up,
        } => Box::new(carry_ballots::CarryBallots {
            group,
            proposal,
            receipts,
            then_roll_up,
        }),
        Duty::RefuseBallots { group, refused, .. } => {
            Box::new(refuse_ballots::RefuseBallots { group, refused })
        }
    }
}
