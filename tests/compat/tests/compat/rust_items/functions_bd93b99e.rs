//! The functions of release bd93b99e that no earlier list has. `scripts/public-api` checks its names, fields and variants.

functions! { folkmoot_api::action::Action: changes_charter(_), changes_bylaws(_) }
functions! { folkmoot_api::amendment: is_within(_, _) }
functions! { folkmoot_api::books::Cancellation: new(_, _, _) }
functions! { folkmoot_api::changes::BylawChange: new(_, _) }
functions! { folkmoot_api::charter::CharterSpec: combined_procedure(_, _) }
functions! { folkmoot_api::events: all() }
functions! { folkmoot_api::funding: payee(_), payee_seat(_) }
functions! { folkmoot_api::funding::Budget: new(_, _) }
functions! { folkmoot_api::funding::PendingStake: new(_, _, _) }
functions! { folkmoot_api::funding::StakeEntry: new(_, _, _, _) }
functions! { folkmoot_api::joint_books: payment_reference(_, _, _), split(_, _) }
functions! { folkmoot_api::joint_books::JointBooks: split(_, _), coin(_, _) }
functions! { folkmoot_api::joint_books::PartnerShare: has_refused(_, _, _, _, _) }
functions! { folkmoot_api::meetings::MeetingRules: new(_, _), are_met_by(_, _, _) }
functions! { folkmoot_api::meetings::MeetingSpec: new(_, _, _, _), after_amendments(_) }
functions! { folkmoot_api::meetings::Motion: new(_, _) }
functions! { folkmoot_api::msg::BooksStep: new(_, _) }
functions! { folkmoot_api::msg::ExecuteMsg: permission(_), is_tried_once(_) }
functions! { folkmoot_api::msg::QueryMsg: answers() }
functions! { folkmoot_protocol::intake::Code: as_str(_), label(_) }
functions! { folkmoot_rules::numbers::ProposalId: next(_) }
functions! { folkmoot_rules::numbers::SeatId: next(_) }
functions! { folkmoot_rules::rule::Rule: stricter(_, _) }
