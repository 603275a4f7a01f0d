## The frame

nav-commons = Shared
nav-sign-in = Sign in
nav-you = You
nav-more = More
nav-sections = Sections
your-groups = Your groups
export = Export
about-this-page = Verify this page
page-search = Search

## Groups

page-groups = Groups
search-groups = Search groups
no-groups = No groups found.
your-group = your group
count-members = { $count ->
        [one] 1 member
       *[other] { $count } members
    }
count-open = { $count ->
        [one] 1 open proposal
       *[other] { $count } open proposals
    }
count-voted = { $part } of { $all } voted

## A proposal

closes = closes { $at }
proposed-by = Proposed by { $name }, { $day }
asked-by = Asked by { $name }, { $day }
a-non-member = a non-member
pay-member = Pay { $coins } to { $name }
pay-group = Pay { $coins } to the group { $name }
pay-outside = Pay { $coins } to this outside account:
timeline = Timeline
next-open = Voting closes
next-resolving = Objections are resolved
next-delayed = The waiting period ends
next-referred = The review ends
later-delay = Waiting period
later-review = Review by stakeholders
later-roll-up = The group's vote is counted
later-by = At the latest { $at }
later-execution = The decision is carried out
later-automatic = Automatically, if it passes
see-who-voted = See who voted
has-not-voted = no vote
verify-decision = Verify this decision: exact rule, hashes and blocks

## Voting

cast-vote = Vote
add-a-reason = Add a reason
change-vote = Change my vote
sign-in-to-vote = Sign in to vote
vote-public-final = Your vote is public, and you can't change it.
vote-public-changeable = Your vote is public. You can change it until voting closes.
vote-sending = Sending your vote…
vote-not-sent = We couldn't confirm your vote. Check your connection, and reload this page.
you-voted-in = You voted { $vote } in { $group }.
see-receipt = See my receipt
own-vote-closed = Voting has closed in your group.

## Results

votes-so-far = Votes so far
outlook-passing = on course to pass
outlook-failing = not passing so far
outlook-too-few = needs more voters
outcome-passed = Passed
outcome-rejected = Rejected
outcome-no_quorum = Too few voted
outcome-blocked = Blocked
outcome-undecided = Undecided
outcome-in = { $outcome } in { $group }
meter-no-votes = No yes or no votes
meter-support-members = { $percent }% in favour
meter-support-votes = { $percent }% of votes in favour
meter-support-all-members = { $percent }% of all members in favour
meter-support-all-votes = { $percent }% of all possible votes in favour
meter-turnout-members = { $part } of { $all } voted
meter-turnout-votes = { $part } of { $all } votes cast
meter-needs = needs { $needed }
meter-consent = decided by consent

## Joint decisions

stage-permission = Step 1 of 2: permission to propose
stage-joint = Joint decision
permission-explained = This vote only decides whether your group proposes this to { $group }. If it does, every group, including yours, then votes on the joint decision.
go-to-joint-decision = Go to step 2, the joint decision.
done-in-joint-group = This is a decision of { $group }.
on-behalf = You vote as a member of { $group }, which then votes for all of you.
groups-voting = How the groups are voting
including-you = { $members }, including you
group-voted = vote: { $vote }
no-vote-yet = no vote
groups-hidden = { $count ->
        [one] 1 more group isn't shown
       *[other] { $count } more groups aren't shown
    }
delivery-due = Its vote is due by { $at }
delivery-counted = Counted { $at }
delivery-late = Arrived too late, { $at }
delivery-superseded = Arrived after the decision had ended, { $at }
delivery-moot = Arrived when the group had no vote, { $at }

## Discussion and search

proposer = proposer
reply = Reply
post-reply = Post reply
add-a-comment = Add a comment
comment-help = Only members and this site's host can read comments. You can use **bold**, *italics*, lists and @Full Name.
discussion-members-only = Only this group's members can read its discussion.
sign-in-to-read = Sign in to read it.
comments = Comments
search-everything = Search decisions and comments
search-prompt = Search the titles, descriptions and comments in all your groups.
search-nothing = Nothing matches your search.
search-needs-group = Search covers your own groups. To search another group, open its decisions.

## Home

home-greeting = Hello, { $name }
home-summary = { $count ->
        [one] One thing needs you.
       *[other] { $count } things need you.
    }
home-sign-in = Sign in to see polls, meetings and comments too.
home-browse = See the groups on this site
home-comments = Comments for you
home-decided = Recently decided
home-coming-up = Coming up
home-ends = Ends: { $what }
inbox-answer = Answer
inbox-review = Review
inbox-invitation = Invitation to join { $group }

## A group

no-open-proposals = No proposals are open.
count-voting = { $count ->
        [one] 1 can vote
       *[other] { $count } can vote
    }
count-votes = { $count ->
        [one] 1 vote
       *[other] { $count } votes
    }
available = Available
in-common-fund = in the general fund
turnout = Turnout
turnout-sample = { $count ->
        [one] in the last decision
       *[other] in the last { $count } decisions
    }
how-we-decide = How we decide
most-proposals = For most proposals
read-the-rules = Read the rules
group-ends = This group ends { $at }.
officers = Officers
member-groups = Member groups
on-another-site = Hosted on another site
invited = invited
verify-group = Verify this group's address

## Members

search-members = Search members
member-joined = Joined { $day }
member-left = Left { $day }
add-members = Add members
add-members-how = Send newcomers the invitation link. The group then votes on admitting them.
get-invitation-link = Get the invitation link

## New proposal

menu-statement = Agree on something. No money moves.
menu-spend = Pay an invoice, or repay a member.
menu-admit = Let somebody join the group.
menu-poll = Offer several choices or candidates. The result isn't binding.
menu-rule = Change how many must vote or agree, or for how long.
menu-document = Approve minutes, bylaws or an agreement.
menu-start-poll = Start a poll or election
menu-more = More kinds of proposal
