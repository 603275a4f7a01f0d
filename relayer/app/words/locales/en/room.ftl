## Calling and adjourning

field-meeting-votes = Where are votes taken?
hint-meeting-votes = In the room, everybody on the member list can vote. On the site, only members who have signed in can.
meeting-votes-site = On the site
meeting-votes-room = In the room
field-meeting-of = Who meets?
hint-meeting-of = Officers meet without the members' notice period, and vote in the room. Members can read their minutes.
meeting-of-members = All members
room-votes-here = Votes are taken in the room.
room-office-meets = This meeting is only for: { $office }.
meeting-adjourn = Adjourn the meeting
meeting-adjourn-about = The undecided items move to a new meeting, and members get its notice.
submit-adjourn = Adjourn and notify members
meeting-adjourned-to = Adjourned until { $at }.
meeting-adjourned-from = This continues the meeting of { $at }.
meeting-continuation = Go to the next sitting
meeting-repeat = { $title } missed its quorum at the last sitting.
submit-repeat-motion = Propose it again
problem-meeting-is-adjourned = This meeting has already been adjourned. Change or cancel its next sitting instead.
problem-meeting-adjourned-earlier = The next sitting must begin after this meeting.
problem-meeting-not-own-board = Only a holder of a role with several places can call a meeting of that role, and it can't include other groups.
problem-meeting-in-room = This meeting votes in the room. Add your motion on its page.
problem-meeting-not-in-room = This meeting votes on the site, and not in the room.
problem-meeting-record-kept = This is part of a meeting's record. Change it on the meeting's page.
problem-room-joint = A meeting of several groups votes on the site, unless it is a federation's and is called on that federation's own site.
problem-meeting-votes-fixed = Where a meeting votes can change only while it has no motions and no minutes. Officers always vote in the room.

## Questions and candidates

room-add-motion = Add to the agenda
room-admit = Admit new members
room-admit-about = The meeting votes on a list of people.
room-admit-coop-about = The meeting votes on admitting a co-op.
room-add-election = Add an election
submit-room-election = Add the election
field-room-places = Places to fill
hint-room-places = Leave this empty to fill all of them.
room-election-title = Election: { $role }
room-election-about = Places to fill ({ $role }): { $count }
room-add-dues = Propose new dues
submit-room-dues = Add the new dues
room-dues-title = New dues
room-dues-about = Dues of { $amount } { $every }, from { $day }
room-candidates = Candidates: { $names }
room-outgoing = Whose places are up: { $names }
room-outgoing-none = No holder's place is up for election.
room-change-outgoing = Change whose places are up
field-room-outgoing = Whose places are up?
hint-room-outgoing = Each of these leaves the role, unless the meeting elects them again.
submit-room-outgoing = Save the list
field-room-candidate = Candidate
room-nominate = Nominate a member
submit-room-nominate = Add candidate
room-invitee = Nominate somebody else
field-room-invitee-name = Their name
hint-room-invitee-name = If they win, the confirmation also invites them. In this meeting, one name means one person.
submit-room-invitee = Add candidate
problem-room-invitee-listed = Somebody with this name is on the member list. Choose “Nominate a member” instead.
problem-room-candidate-group = A group can't hold an office. Nominate one of its members by name.
problem-room-one-candidate = A nomination needs either a member's number or a new name. Withdrawing one needs the number.
problem-room-representatives-only = Only your co-op's representative can add to the agenda in its name.
room-stand-down = Withdraw a nomination
submit-room-stand-down = Remove candidate
room-invite = Invite { $name }
room-withdraw = Withdraw my motion
submit-withdraw-question = Withdraw
problem-room-same-title = The agenda already has a vote with this title. Choose another title, or remove that item first.
problem-room-has-result = A result has already been entered. Clear it first.
problem-room-candidates-full = An election can have at most 60 candidates.

## Attendance

room-quorum-list = Present: { $present }. By proxy: { $proxies }. The quorum is { $quorum } of the { $voters } voting members on the list.
room-quorum-office = Present: { $present }. By proxy: { $proxies }. The quorum is { $quorum } of the { $voters } who hold the role.
room-quorum-coops = Co-ops present: { $present }. By proxy: { $proxies }. The quorum is { $quorum } of the { $voters } voting co-ops.
room-votes-present = The co-ops that are present or represented have { $count } of the { $all } votes.
room-coop-present = { $coop }, represented by { $names }
room-coop-unnamed = { $coop }, with no speaker named
room-also-present = Also present: { $names }
room-speaker = Name who speaks for a co-op
field-speaker-coop = Co-op
field-speaker-name = Who speaks for it?
hint-speaker-name = This also marks the co-op as present.
submit-speaker = Save the name
problem-room-no-coops = This is possible only at a meeting of a federation's co-ops.
problem-room-not-a-coop = Choose a co-op that had a vote when the meeting began.
room-no-quorum = The meeting had no quorum.
attendance-totals = Members on the list: { $members }. Votes on the site, and their quorums, count only the voting members who have signed in: { $voters }.
room-proxies = Record a proxy
room-proxy = { $holder } for { $member }
room-proxy-list = Proxies: { $names }
room-warn-proxies = { $name } holds more proxies than the rules allow ({ $count }, with a limit of { $most }).
field-proxy-member = Absent member
field-proxy-holder = Represented by
hint-proxy-holder = The proxy counts while this member is present.
field-proxy-ended = Remove proxies
hint-proxy-ended = Tick any that were entered by mistake.
submit-proxies = Save proxies
problem-room-own-proxy = A member can't hold their own proxy.

## Recording results

room-count-yes = For
room-count-no = Against
room-count-abstained = Abstained
room-method = How was it decided?
room-method-count = By a count
room-method-agreed = Agreed without a vote
room-method-casting-vote = By a casting vote
room-method-lot = By lot
room-outcome = Result
room-outcome-automatic = Work it out for me
room-outcome-passed = Passed
room-outcome-lost = Lost
room-outcome-not-reached = Not decided
room-adjourned = Adjourned
room-decided = Decided
room-elected = Elected: { $names }
room-declared = Declared elected
room-amend = Amend the motion or the result
room-write-minutes = Write the minutes
room-more = Add an item, see the tasks or adjourn
room-next-item = Next item
room-add-note = Add a note
room-change-candidates = Change the candidates
room-change-election = Change the candidates or the result
room-amended-amount = Amended to { $amount }
room-original-amount = The amount in the notice was { $amount }.
minutes-codes-heading = Check codes
minutes-codes-about = These codes identify the exact effects of each decision, so that the signatures cover them too.
minutes-code = Item { $item }: { $code }
room-warn-quorum = The rules require { $needed ->
    [one] { $needed } member
   *[other] { $needed } members
    } for this vote. Present or represented: { $count }.
room-warn-votes = There are more votes ({ $votes }) than members who are present or represented ({ $count }).
room-warn-election-votes = The candidates have { $votes } votes in all, but the { $count } members who are present or represented can give only { $most }.
room-warn-weighted-votes = The count has { $votes } votes, but the co-ops that are present or represented can give only { $most }.
room-warn-few-places = This election has more places to fill ({ $places }) than are vacant or up for election ({ $count }).
room-warn-many-places = More holders' places are up ({ $count }) than this election fills ({ $places }). The other places become vacant.
room-warn-count = Under the group's rules, these figures give a different result.
room-warn-half-count = A count needs the votes both for and against, even if one is 0.
room-warn-no-outcome = The result of the casting vote or the lot is missing.
room-warn-tie = A place is still open. After a tie, name the winner of the lot or the casting vote.
room-warn-plurality = Nobody has more than half of the votes. An election on the site would go to a run-off.
fault-room-count = A count must be a whole number from 0 to { $most }, but one is { $value }.
submit-save-record = Save
record-saved = Everything is saved.
record-saving = Saving…
record-offline = Not saved yet. Keep this tab open, and it will try again.
record-refused = Something isn't saved. Correct the marked item, or choose Save to see why.
problem-room-no-vote = The room doesn't vote on this item at this meeting.
problem-room-zero-payment = A payment must be more than zero. Record the motion as lost instead.
problem-minutes-outdated = Something was entered after these minutes were prepared. Choose “Correct or update the minutes” to add it, and then sign.

## Confirming results

room-results-of = Results of “{ $title }”
room-results-open = See and confirm the results
room-results-back = Back to the results
room-results-about = Confirm what the meeting decided so that it takes effect, even if you voted against it.
room-results-unsigned = The results appear here once the minutes are signed.
room-no-votes = The meeting took no votes.
room-read-minutes = Read the minutes
room-did-decide = Did the meeting decide this?
room-did-not-decide = No, it didn't
submit-room-confirm = Yes, start the confirmation
submit-room-yes = Yes, confirm it
submit-room-no = Vote against confirming it
submit-room-recall = Propose to replace them now
room-recall-about = Replacing the holders sooner takes the vote that your rules require to remove an officer.
room-enter-dues = Enter the new dues
room-step-finished = Nothing more is needed.
room-step-ready = Nobody has started its confirmation.
room-step-members = The members who have signed in are confirming this.
room-step-office = This is waiting for confirmation by: { $office }.
room-step-waiting = This is confirmed, and takes effect after its waiting period or review.
room-step-stuck = This is confirmed, but couldn't be carried out yet. The proposal says why.
room-step-confirmed = This has taken effect.
room-step-failed = This confirmation ended without taking effect.
room-step-contradicted = The meeting rejected this, but it has been proposed on the site.
room-step-dues = The treasurer needs to enter the new dues.
room-step-sign-in = { $name } needs to sign in before taking office here.
room-step-invite = A winner must join first, and is appointed by a second vote. A voting member needs to propose the invitation.
submit-room-invite-winner = Yes, propose the invitation
room-step-unconfirmed = { $name } has joined, and takes office once two members have confirmed who they are.
room-step-not-joined = The invitation for { $name } ended unused, so the place is vacant.
room-step-occupied-until = The confirmation for { $names } can start on { $day }.
room-step-still-held = A place that was up for election is still held.
room-step-occupied = No place is free for { $names } until a holder resigns or is removed.
room-step-obsolete = This no longer applies, because the role has ended or was filled by a later election.
room-site-result = On the site: { $counts }.
room-room-result = In the room: { $result }
room-confirms = { $count ->
    [one] This proposal confirms the meeting's decision, exactly as the signed minutes have it.
   *[other] This proposal confirms { $count } of the meeting's decisions, exactly as the signed minutes have them.
    }
room-replaces = This request has the title, payee and amount of a payment that the meeting passed, so it counts as that payment's confirmation. The meeting didn't see this request's bank details or receipt.
room-repeats = This seems to repeat a payment that the meeting passed. If both are approved, both are paid.
room-shared-about = One proposal confirms these results:
room-title-elections = Elections of { $day }
room-title-admissions = Admissions of { $day }
room-title-rules = Rule changes of { $day }
room-title-decisions = Decisions of { $day }
field-room-invitees = Also invite the winners who haven't signed in
hint-room-invitees = They need an invitation before they can take office here.
holders-joining = { $count ->
    [one] { $names } takes office.
   *[other] { $names } take office.
    }
holders-invited = { $count ->
    [one] { $names } is invited, and takes office after joining.
   *[other] { $names } are invited, and take office after joining.
    }
holders-somebody = A new person
holders-staying = { $count ->
    [one] { $names } stays.
   *[other] { $names } stay.
    }
holders-leaving = { $count ->
    [one] { $names } leaves.
   *[other] { $names } leave.
    }
holders-without-place = No place is free for { $names }.
room-held-back = The outgoing holders stay until more of the winners have signed in, because at least half of the places would otherwise be empty.
room-asked-to-step-down = Still in office, and asked to step down: { $names }.
room-needs-upgrade = This group's software can only fill free places. After an update, the confirmation also removes the outgoing holders.
room-step-down-why = Your place was up for election, and the meeting didn't elect you again.
room-see-confirmation = See proposal { $number }.
problem-room-result-confirmed = Somebody has already proposed to confirm this decision of the meeting, so it can't be proposed again.
board-outdated-again = The members have changed the officers or the rules since this was proposed, so it needs a new decision.
need-propose-again = Propose it again
need-step-down = Step down
room-set-aside = If a result won't be carried out
submit-set-aside = Stop the reminders
room-is-set-aside = An officer has stopped the reminders. Members can still confirm this.
problem-room-officers-only = Only the chair and the secretary of the meeting or of the group can do this.
need-room-minutes = Record the results of a meeting
need-room-confirm = Confirm a meeting's decision
need-room-dues = Enter the dues that the meeting decided
need-room-sign-in = Help an elected member to sign in
need-room-waiting = A meeting's decision hasn't taken effect yet

## Electing in the room

election-ballots-room = We elect in the room
election-ballots-about-room = Three members confirm the winners here, who take office a week later unless a voter objects and the group then votes. Watch for false reports: any three voters could fill free places, renew terms or replace a director whom the board appointed. They could also replace any officer in the last fifth of a term: 73 days of one year, or 219 of three. Elections on the site can't be secret, and need more than half of the voters.
field-room-elections = Elections at meetings
rules-elects-in-room = This group elects in the room. After the meeting, members confirm the winners on this site.
hint-room-elections = Three members confirm the winners here, who take office a week later unless a voter objects and the group then votes. Watch for false reports: any three voters could fill free places, renew terms or replace a director whom the board appointed. Elections on the site can't be secret, and need more than half of the voters.
room-appointment-subject = An appointment takes effect unless somebody objects
room-appointment-supported = Signed minutes support the proposal to appoint { $names }. Object if the meeting didn't decide this.
room-appointment-unsupported = No signed minutes support the proposal to appoint { $names }. Object if no meeting decided this.
room-unsupported = No signed minutes support this appointment. Three voters can pass it unless somebody objects.
problem-rules-room-delegation = A group that elects in the room can't allow delegates in decisions by consent. One member with two delegated votes could otherwise appoint officers.
problem-rules-room-coins = A group that elects in the room can't let an officer spend coins. Three members could otherwise take the role, and the coins with it.
