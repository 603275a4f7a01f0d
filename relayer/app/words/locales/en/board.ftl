## Who decides

decides-office = This is for the { $office } to decide: { $names }.
decides-members = The members decide this.
decides-members-under = { $count ->
    [one] The members decide this under the rule { $rules }.
   *[other] The members decide this. It must satisfy the rules { $rules }.
    }
decides-appeal = The members decide this appeal by a simple majority. Yes overturns the decision, and No lets it stand.
decides-probation = A simple majority is enough to recall a founding officer in their first 90 days.
submit-decider = Ask the members instead
decider-usual = Use the usual rule
decider-rule = Use the rule { $rule }
decider-office = Ask the { $office } instead
decider-members-rule = Ask the members under { $rule }
problem-decider-fixed = Only the proposer can change this, and only before anybody has signed.
board-above-each = The { $office } can approve at most { $limit } at a time.
board-above-total = The { $office } can approve only { $limit } more in this period, counting proposals that are under way.
board-above-admissions = This is above the yearly limit on admissions by the { $office }, which has { $limit } left.
board-above-removals = This is above the yearly limit on suspensions and expulsions by the { $office }, which has { $limit } left.
board-cannot-act = The { $office } can't decide anything until the members have filled more than half of the places. They have filled { $chosen } of { $places }.
board-own-money = { $name } is the only { $office }, and would receive this money.
board-needs-payees-members = The { $office } can't approve this without members of the group that would receive the money.
board-needs-payee = The { $office } can't approve this without { $name }, who would receive the money.
own-vote = Also vote Yes
own-vote-apply = Apply this choice
own-vote-included = Signing also casts a Yes vote.
receipt-proposed-and-voted = You proposed { $title }, and voted Yes.
receipt-proposed-to-office = You proposed { $title }. The officers will now vote on it.
board-frozen-officer = While your account is being recovered, you can only vote against in the officers' decisions.
board-can-readmit = The { $office } can admit this person again. As a new member, they can then be appointed to an office, even after a recall. To stop that, appeal within 7 days of the admission, or change your rules so that only the members admit people.
field-who-decides = Who decides this?
hint-who-decides = Your group has a stricter rule for some decisions. Choose it if it applies to this one. A motion for a members' meeting can't go to an office, such as the board.
who-decides-office = The { $office }
who-decides-usual = The members, by the usual rule
who-decides-stricter = The members, by the rule { $rule }
fault-too-many-holders = { $holders } people hold this role, which now has room for { $places }. Choose at least { $least } of them.
board-vacant = Nobody holds this office.
board-refused = It can't go to the officers: { $reason }.

## An office's decisions

page-board = Board and officers
board-lead = They decide these matters within limits. The members can decide the same matters, and can recall anybody.
board-decisions = Decisions
board-no-decisions = They have decided nothing yet.
board-no-powers = The members decide everything. A change to the rules can let a board or an officer decide some matters.
board-powers = Can decide
board-payments = Payments
board-admissions = Admissions
board-removals = Suspensions and expulsions
board-counts-open = Proposals that are under way count as used.
board-budget = Payments that the { $office } can approve
board-votes-alone = Only the { $office } can vote on this. You can follow the vote and comment.
board-status-outdated = Outdated
board-outdated = This can no longer take effect, because the members have since changed the officers or the rules. It can be proposed again.
vote-kind-office = Vote of the { $office }
news-office-opened = { $group }: { $title } is before the { $office } until { $at }
news-office-decided = { $group }: vote of the { $office } on { $title }: { $outcome }

## Appeals

board-has-decided = The { $office } approved { $title }.
board-expels-you = The { $office } decided to end your membership.
board-suspends-you = The { $office } decided to suspend your vote.
mail-subject-membership-decision = a decision about membership
propose-appeal = Appeal to the members
about-appeal = The decision waits until the members have voted. There can be only one appeal, and you can't withdraw it. Give your reasons below.
appeal-button = Appeal
appeal-until = It takes effect on { $at }, unless somebody appeals to the members.
appeal-follows = If it passes, everybody is told, and has at least 7 days to appeal.
appeal-made = An appeal has been made to the members.
appeal-holds = The decision waits while the members vote on an appeal.
appeal-won = The members overturned this decision on appeal.
appeal-lost = The appeal failed, so the decision stands.
appeal-see = See the appeal
appeal-see-decision = See the decision

## Suspending a vote

propose-suspend = Suspend voting rights
about-suspend = A suspended member stays in the group and can read everything, but has no vote until a decision restores it.
propose-restore-vote = Give voting rights
about-restore-vote = This ends a suspension, or makes somebody a voting member for the first time.
field-voters = Members
hint-voters = The whole group will see their names.
fault-voters = Choose 1 to { $most } members. You chose { $count }.
titled-suspend = Suspend the voting rights of { $names }
titled-restore-vote = Give voting rights to { $names }
suspend-summary = Suspend the vote of { $name }, who stays a member
restore-vote-summary = Make { $name } a voting member

## Roles and terms

member-recall = Recall from the role of { $role }
roles-recall = Recall
roles-fill = Fill the vacancy
roles-named = Role: { $role }
roles-reserved = To be confirmed
roles-confirm = See the founding officers
roles-not-built-in = This role lacks the powers of the built-in role { $role }. To add that role, choose “Propose a role”.
turn-moves-on = An unanswered turn moves on after 14 days
field-built-in-role = Role
hint-built-in-role = These roles come with their usual tasks and powers.
field-other-role = Or name another role
hint-other-role = For example, newsletter editor.
fault-role-or-name = Choose a role from the list or type a name, but not both.
built-in-role-chair = Chair: leads meetings
built-in-role-secretary = Secretary: keeps the minutes and the member list
built-in-role-treasurer = Treasurer: keeps the books
built-in-role-board = Board: decides what your rules allow
built-in-role-membership-officer = Membership officer: invites people without a vote
built-in-role-recovery-guardian = Recovery guardian: restores lost access
role-spellings-chair = chair, chairperson
role-spellings-secretary = secretary
role-spellings-treasurer = treasurer
role-spellings-board = board
role-spellings-membership-officer = membership officer
role-spellings-recovery-guardian = recovery guardian
hint-term = Two years are 730 days, and the limit is six years. Leave it empty for a role without an end.
fault-turn-needs-term = Members can take turns only if the role has a term.
field-after-term = When a term ends
after-term-stays = The officer stays until a successor is chosen
after-term-ends = The place becomes vacant
fault-holdover = A role must end with its term if it rotates, has an allowance, or admits members, restores access or decides without limits.
term-of = { $name } (term until { $day })
term-stays-on = Term ended { $day }. Stays until a successor is chosen
term-chip-due = Election due
term-chip-overdue = Election overdue
term-due = An election is due for { $role } ({ $names }). The term ends on { $at }
term-overdue = An election is overdue for { $role } ({ $names }). The term ended on { $at }
term-ends-stays = The term of { $name } as { $role } ends on { $at }. They stay until a successor is chosen
news-office-stays = { $group }: your term as { $role } ends on { $at }. You stay until a successor is chosen
