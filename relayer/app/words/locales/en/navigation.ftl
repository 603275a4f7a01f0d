## A group's tabs, and the New button

page-activity = Activity
page-meetings = Meetings
page-people = People
page-about = About
nav-new = New
new-heading = What would you like to start?
new-choice-discussion = Discussion
new-choice-statement = Decision
new-choice-spend = Payment
new-choice-poll = Poll
menu-discussion = Talk something over, make an announcement, or give a task.
new-elsewhere = To change a person, a role or a rule, start on its page.
kind-of-thread = Discussion
kind-of-announcement = Announcement
kind-of-task = Task
kind-of-round = Sharing round
kind-of-draft = Draft proposal

## Activity

activity-open = Open
activity-earlier = Earlier
activity-all-proposals = All decisions
activity-all-talk = All discussions
activity-all-polls = All polls
activity-next-meeting = Next meeting

## People

member-propose = Propose a change
member-delegate-to = Let { $name } vote for me
member-release = Remove as { $role }
member-release-representative = Remove as representative

## About

about-group-settings = Settings and records
about-group-unused = More that this group can do
about-group-advanced = Advanced
feature-roles = Give a member a job, such as chair or treasurer.
feature-elections = Members stand for a role, and everybody votes.
feature-delegations = Let another member vote for you while you are away.
feature-dues = Collect a regular payment from each member.
feature-capital = Keep a register of the shares that members have paid for.
feature-committee = Let a few members decide within a budget.
feature-venture = Decide and share costs with other groups.
feature-oversight = Let another group review this group's decisions, or review theirs.
feature-pairing = Use the link that a group on another site has sent you.
feature-meeting-rules = Know the result of each motion before everybody goes home.
feature-aid = Ask your partners for a hand, a tool or some money.
feature-labour = Record work that members do for a partner.
feature-investments = Pay for something together with partners.

## The titles that forms write

titled-about = { $action }: { $subject }
titled-veto = Stop { $title }
titled-role = Change the role of { $role }
titled-new-holder = Give the membership of { $name } to another person
titled-change = Change the details of { $name }
titled-remove = Remove { $name } from the group
titled-appoint = Appoint { $name } as { $role }
titled-apprentice = Let { $name } train as { $role }
titled-representative = Appoint { $name } as representative
titled-release = Remove { $name } as { $role }
titled-release-representative = Remove { $name } as representative
