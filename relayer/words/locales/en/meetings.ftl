## The contract's refusals of motions and amendments

why-motion-kind = a veto, a rescission or a vote among member groups can't wait for a meeting
why-motion-not-waiting = proposal { $proposal } is not a motion that is waiting for its vote
why-motion-not-organiser = only the meeting's organiser can postpone or cancel its motions
why-motion-not-later = the vote on a motion can only move to a later time
why-motion-amendment-alone = an amendment to a motion must be the only action of a new proposal
why-motion-beyond = an amendment can't add an action or a payee, or raise an amount
why-motion-second-amendment = a member can suggest only one amendment to a motion
why-motion-unamendable = an election, or a motion on which a member is recused, can't be amended
why-motion-unrescindable = a recall or an election can't be rescinded before its vote
why-motion-too-many-proxies = the vote can't become secret, because too many of its voters have delegated
why-motion-voting-seconds = the seconds of voting
why-motion-count = the number of motions
why-motion-amendments = the number of amendments

## Calling and changing a meeting

field-meeting-place = Place
field-meeting-minutes = Length in minutes
field-voting-after = Minutes until voting opens
hint-voting-after = Counted from the start. Members can suggest amendments until then.
field-agenda-topics = Agenda
hint-agenda-topics = One item on each line. Add motions afterwards.
field-already-held = Past meeting
hint-already-held = It gets minutes, but no notice and no votes.
meeting-already-held = This meeting has already taken place
meeting-entered-afterwards = This meeting was entered afterwards, so it had no votes in Folkmoot.
meeting-in-progress = In progress
meeting-is-cancelled = Cancelled
meeting-moved-from = Moved from { $at }.
meeting-where = Place: { $place }
meeting-online = Online: { $place }
meeting-change = Change the time or place
meeting-cancel = Cancel the meeting
field-when-with-motions = When
hint-when-with-motions = The votes move with the meeting, so it can only move later.
field-cancellation-reason = Reason
hint-cancellation-reason = Members are notified, and any motions are withdrawn.
submit-change-meeting = Save and notify members
submit-cancel-meeting = Cancel and notify members
act-move-meeting = Move the meeting and its votes
act-cancel-meeting = Cancel the meeting and withdraw its motions
to-the-meeting = Back to the meeting
problem-meeting-is-cancelled = This meeting was cancelled. Schedule a new one.
problem-meeting-has-begun = The meeting has already begun.
problem-meeting-has-minutes = This meeting has minutes, so it can't be cancelled.
problem-meeting-has-motions = This meeting has motions, so it can't be deleted. You can cancel it on its page until voting opens.
problem-meeting-length-fixed = This meeting has motions, so its length and the start of voting can't change.
problem-meeting-only-later = This meeting has motions, so it can only move to a later time.
problem-meeting-move-too-soon = This meeting has motions, so its new time must be at least 3 days from now.
problem-meeting-move-too-far = The meeting must be held within 120 days of its first motion. Cancel it and schedule a new one.
problem-meeting-organiser-only = This meeting has motions, so only the member who scheduled it can move or cancel it.
why-meeting-held-start = a meeting that was already held must have begun within the last 366 days, but this one begins on { $start }
why-meeting-length = this meeting must last { $least } to { $most } minutes, but lasts { $minutes }
why-meeting-agenda-size = an agenda may have { $limit } items, and this one has { $count }

## The notice

meeting-notice = Notice
notice-open = Read or print the notice
notice-heading = Notice of meeting: { $title }, { $at }
notice-heading-moved = Meeting moved: { $title }, now { $at }
notice-heading-cancelled = Meeting cancelled: { $title }, { $at }
notice-cancelled = The meeting of { $group } on { $at } will not take place.
notice-called-by = { $name } has called a meeting of { $group }.
notice-when = When: { $at }, until { $until }
notice-amendments = You can suggest an amendment to a motion until voting opens.
notice-on-paper = Members who get no email, and need a printed copy ({ $count }):
notice-waiting = Members whose email hasn't been sent yet ({ $count }):
notice-waiting-advice = Sending usually takes a few minutes. If they stay on this list, give them a printed copy and tell the site's host.
notice-sent-again = The notice will be emailed again in the next few minutes.
submit-send-notice = Email the notice again

## The agenda and attendance

agenda-no-vote = No vote
agenda-notes = Notes on each item
field-agenda-item = New item without a vote
field-item-notes = Notes
submit-add-item = Add item
submit-move-up = Move up
submit-move-down = Move down
submit-remove-item = Remove
submit-item-notes = Save notes
meeting-attendance = Attendance
attendance-here = { $count } of { $all } here
attendance-count = Present: { $count }
attendance-quorum-met = Quorum met
attendance-quorum-missed = No quorum yet
attendance-take = Take attendance
field-present = Present
hint-present = Tick everybody who has arrived.
field-absent = Not here after all
hint-absent = Tick anybody who was marked by mistake.
submit-attendance = Save attendance
submit-check-in = I'm here
problem-attendance-too-early = Attendance can be taken from an hour before the meeting.
problem-attendance-closed = The meeting is over. Ask its secretary to add you.

## Motions and amendments

field-meeting = Vote at a meeting
hint-meeting = Choose a meeting to put this on its agenda, and vote on it there.
motion-propose = Propose a motion
motion-for = Motion for “{ $title }”
motion-voting-opens = Voting opens at the meeting
motion-closes-with-meeting = Voting opens { $from }, and closes with the meeting, { $until }.
motion-stays-open = Voting opens at the meeting, { $from }, and stays open until { $until }.
motion-voters = Only those who were members when it was proposed can vote.
motion-cancelled = The meeting was cancelled.
motion-amendments = Amendments
motion-amended-by = Amended on the suggestion of { $name }
motions-close-with-meeting = Voting on a motion opens at the meeting, and closes with it if the vote has a quorum rule.
motions-miss-rules = Voting on a new motion would stay open after the meeting. Closing with it takes { $notice } of notice and { $voting } to vote.
motions-stay-open = Voting on a motion opens at the meeting, and stays open for the usual time afterwards. To have results at the meeting, first adopt this rule:
propose-meeting-rules = Let voting close with the meeting
about-meeting-rules = Motions are then decided by the end of their meeting, with the same quorum and majority. Members can still vote from anywhere during the meeting. This applies to motions that are proposed after it has passed.
field-meeting-notice = Least notice of a motion, in days
field-meeting-voting = Least time to vote, in minutes
field-meeting-rules = End this rule
hint-meeting-rules = The numbers above then don't apply.
meeting-rules-off = Always keep voting open for the usual time
suggest-amendment = Suggest an amendment
amendment-about = Write the motion as it should read. The meeting votes on your wording first, and then on the motion. You can lower an amount or leave something out, but not add a payment or another change.
amendment-title = Amendment: { $title }
amendment-of = Amendment to “{ $title }”
amendment-voting = The meeting votes on this from { $from } until { $until }, before the motion itself.
amendment-requirements = It needs the same quorum and majority as its motion. If several amendments pass, the one with the most votes applies.
amendment-instead-of = instead of { $amount }
amendment-adopted = The motion took this wording.
amendment-outvoted = Another amendment took precedence, so the motion didn't take this wording.
amendment-not-applied = The motion hasn't taken this wording.
field-lower-amount = Lower amount
field-leave-out = Leave out
hint-leave-out = Tick the parts that the motion should no longer have.
field-amendment-reason = Why do you suggest this?
hint-amendment-reason = It becomes the description of your amendment, which everybody who can read the motion can read.
problem-motion-voting-open = Voting at this meeting has opened, or the meeting is no longer planned.
problem-motion-not-possible = This meeting can't take motions. Its voters must all be people, and the member who scheduled it must be in the group.
problem-motion-too-early = A motion can be proposed at most 120 days before its meeting.
problem-motion-too-late = The meeting is too soon: your group's bylaws require more notice of this kind of proposal.
problem-motion-agenda-full = This meeting already has 30 motions.
problem-motion-needs-vote = This needs no vote, so it can't wait for a meeting.
problem-motion-unamendable = This motion can't be amended, because it is an election, concerns one member, or adopts its own text as a document.
problem-amendment-too-late = Only a motion can be amended, and only until voting opens.
problem-amendment-unchanged = This is the motion's own wording. Change something first.
problem-amendment-needs-text = This site doesn't have the motion's description. Ask the proposer for a copy, and enter the whole description as it should read.
problem-amendment-raises = An amendment can only lower the amount, to more than zero.

## Minutes

minutes-present = Present ({ $count }): { $names }
minutes-no-attendance = Attendance was not recorded.
minutes-proposer = Proposed by { $name }.
minutes-as-amended = Voted on as amended. Its title in the notice was { $title }.
minutes-amendment = Amendment suggested by { $name } (#{ $proposal })
minutes-wording = Wording: { $text }
minutes-item-notes = Notes: { $text }
minutes-votes-open = Some votes on the agenda have no result yet. Prepare the minutes once they have, or update the minutes before signing.
candidate-has-left = Has left the group, and can't take office.
winner-has-left = Left the group, and so didn't take office: { $names }.
