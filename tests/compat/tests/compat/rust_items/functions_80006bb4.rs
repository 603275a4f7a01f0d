//! The functions of release 80006bb4 that no earlier list has. A generic argument is given one of the types that it accepts.

use folkmoot_api::msg::GroupMsg;
use folkmoot_protocol::intake::Service;
use folkmoot_protocol::reader::GroupReader;

type Reader = &'static GroupReader<'static>;

functions! { folkmoot_api::changes::RuleChange: replace_special_rules(_, _), special_rules(_) }
functions! { folkmoot_api::charter::CharterSpec: mirror_period(_, _) }
functions! { folkmoot_api::founding::ConfirmOfficers: new(_) }
functions! { folkmoot_api::founding::FoundingView: reserved_places(_, _, _) }
functions! { folkmoot_api::founding::Officer: new(String, _, _) }
functions! { folkmoot_api::founding::Reservation: awaits(_, _, _), has_enough(_, _), new(_, _, _) }
functions! { folkmoot_api::funding::CycleBudget: new(_, _, _) }
functions! { folkmoot_api::msg::ConfirmOfficers: new(_) }
functions! { folkmoot_api::msg::GroupMsg: base(_), is_tried_once(_), meeting(_), ordered(_), outside_signer_for(_),
payments(_), permission(_), proposal(_), upstream_proposal(_) }
functions! { folkmoot_api::msg::GroupQuery: answers() }
functions! { folkmoot_api::msg::Order: act_json(_), fields(_, _, _), new(_, _, _, _), to_base(_) }
functions! { folkmoot_api::msg::ProposeUnder: new(_, String) }
functions! { folkmoot_api::silence::Silence: new(_, _) }
functions! { folkmoot_api::special_rules: can_choose_rule(_), is_unlimited_role(_, _), simple_majority(_) }
functions! { folkmoot_api::special_rules::AppliedRule: new(_) }
functions! { folkmoot_api::special_rules::Calling: needed_to_demand(_, _) }
functions! { folkmoot_api::special_rules::OfficeView: check(_, _, _) }
functions! { folkmoot_api::special_rules::SpecialRule: covers(_, _), for_members(String, _, _),
for_office(String, String, _, _), has(_, _), has_topics_of(_, _), payment_limits(_), with_people_per_year(_, _) }
functions! { folkmoot_api::special_rules::SpecialRules: cap_quorum(_, _, _), check(_, _), for_members(_, _, _, _, _),
holds_over(_, _), is_empty(_), is_office(_, _), joint_vote(_, _), members_rule(_, _), new(_), office_rules(_, _), rule(_, _) }
functions! { folkmoot_api::special_rules::Topic: of(_), pay(_, _, _, _) }
functions! { folkmoot_api::special_rules::Usage: add(_, _), of(_), waits(_) }
functions! { folkmoot_protocol::intake::GroupOrderRequest: new(String, GroupMsg) }
functions! { folkmoot_protocol::intake::OrderForm: unsigned_order(_, _) }
functions! { folkmoot_protocol::intake::Service: group_order_form(&'static dyn Service, _, _),
submit_order(&'static dyn Service, _, _) }
functions! { folkmoot_protocol::reader::GroupReader: applied_rule(Reader, _), founding(Reader), offices(Reader),
silent_groups(Reader), special_rules(Reader) }
