//! A program may match these enums without a `_` arm, so this file stops compiling if one gains a variant.

macro_rules! exhaustive {
    ($path:path: $($variant:ident),+) => {
        const _: () = {
            use $path as Subject;
            let _ = |value: Subject| match value {
                $(Subject::$variant { .. })|+ => {}
            };
        };
    };
}

exhaustive! { folkmoot_api::action::Action: AcceptStake, AdmitSeat, AdoptBylaws, AdoptDocument, AmendCharter,
AmendMotion, AnswerConcern, Appoint, AppointHouse, AppointTellers, BecomeHouse, Call, CancelInvitations, CancelPayment,
ChangeBylaws, ChangeRules, ChangeSeat, CloseVenture, ConfirmEntry, Contribute, DismissHouse, Elect, EndReview,
FoundSubgroup, Invite, Join, Leave, OpenCycle, PayShare, Pledge, ProposeUpstream, RecoverSeat, Release, RemoveSeat,
RequestShares, Rescind, SetMeetingRules, SettleRecovery, Spend, Stake, StartBooks, TakeStake, Upgrade, Veto,
WithdrawUpstream }

exhaustive! { folkmoot_api::action::ActionKind: AmendCharter, Call, Concerns, Cycles, Documents, Links, ProposeUpstream,
Seats, Spend, Statement, Subgroups, Upgrade, Veto }

exhaustive! { folkmoot_api::msg::ExecuteMsg: Acclaim, AddSeats, AddWallet, Amend, AmendUpstream, ApproveRecovery,
BallotBox, CallOffVenture, CancelMotions, CancelOrder, CarryOrders, CastBallots, CheckFunds, ClaimInvitation,
CompleteRecovery, ConfirmEntry, ConfirmStake, ConfirmWallet, ContestRecovery, ContestStake, Contribute, CorrectVerdict,
CountAbsent, CountSignal, CountStake, Delegate, DiscardEntry, DiscardStake, DropNotice, DropWallet, Execute, FanOut,
Found, HearHouse, Invite, InviteFounders, IssueInvitations, JointEntry, KeepPayOut, KeepRecoveryPlan, KeepWallet, Leave,
LetGo, Link, MoveOn, NamePayOut, Nominate, ObjectNomination, OpenMirror, PartnerEntry, PayClaim, PerformActions,
PerformOrder, Pledge, PostponeMotions, PromiseShare, Propose, ProposeMotion, ProposeUpstream, RaiseConcern,
ReceiveBudget, RecordEntry, RecordStake, RecoverWithCode, Refer, RefreshWeight, ReportVeto, Resign, ResolveObjection,
RetryOrder, ReturnDeposit, ReturnShare, RollUp, Rotate, SetBylaws, SetRecoveryPlan, SetVentureTerms, Settle,
SpendAllowance, Stake, StakeFor, TakeAnswer, TakeBack, TakeNotice, TakeStake, Unlink, Vote, WindUp, Withdraw,
WithdrawConcern, WithdrawUpstream }

exhaustive! { folkmoot_api::msg::QueryMsg: Admin, Admission, AllowanceSpends, Asks, Ballot, Ballots, Budget, Bylaws,
Charter, Claims, Concerns, Content, Cycles, Delegations, Document, DocumentVersions, Documents, Formalities, Gifts,
Group, Hooks, Houses, Invitations, JointBooks, Keys, ListMembers, ListProposals, ListVoters, ListVotes, Meetings,
Member, MirrorOf, Motion, NextBooksStep, Notice, Notices, Objections, PayOut, PendingEntries, PendingStakes, Proposal,
ProposalView, Proposals, Receipt, Representatives, ReverseProposals, Reviewed, Roles, Seat, SeatOf, SeatVotes, Seating,
Seats, Stakes, Subgroups, Sums, Threshold, TotalWeight, Treasury, Uplinks, Versions, Vote, Voter, Weight }

exhaustive! { folkmoot_protocol::intake::Submission: Ballot, Order }
