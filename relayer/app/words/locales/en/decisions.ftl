## The frame

nav-commons = Shared
nav-sign-in = Sign in
nav-you = You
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
closes-own-vote = your group's vote closes { $at }
closes-joint-vote = the joint vote closes { $at }
proposed-by = Proposed by { $name }, { $day }
asked-by = Asked by { $name }, { $day }
a-non-member = a non-member
pay-member = Pay { $coins } to { $name }
pay-group = Pay { $coins } to the group { $name }
pay-outside = Pay { $coins } to an outside account
timeline = Timeline
next-open = Voting closes
next-resolving = Objections are resolved
next-delayed = The waiting period ends
next-referred = The review ends
later-delay = Waiting period
later-review = Review by the oversight group
later-roll-up = The group's vote is counted
later-after-vote = Automatically, when voting ends
later-by = At the latest { $at }
later-execution = The decision is carried out
later-automatic = Automatically, if it passes
see-who-voted = See who voted
has-not-voted = hasn't voted
verify-decision = Verify this decision

## Voting

cast-vote = Vote
add-a-reason = Add a reason
change-vote = Change my vote
sign-in-to-vote = Sign in to vote
vote-public-final = Your vote is public, and you can't change it.
vote-public-changeable = Your vote is public. You can change it until voting closes.
vote-sending = Sending your vote…
vote-not-sent = We can't reach the site, so we don't know whether your vote arrived. Check your connection, and reload this page to find out.
you-voted-in = { $kind ->
        [abstain] You abstained in { $group }.
        [stand_aside] You stood aside in { $group }.
        [block] You voted to block in { $group }.
        [consent] You consented in { $group }.
        [object] You objected in { $group }.
        [delegated] Your vote in { $group }: { $vote }.
       *[other] You voted { $vote } in { $group }.
    }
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
outcome-in = { $group }: { $outcome }
meter-no-votes = No votes for or against
meter-support-members = { $percent }% in favour
meter-support-groups = { $percent }% in favour
meter-support-votes = { $percent }% of votes in favour
meter-support-so-far = { $percent }% of votes in favour so far
meter-support-all-members = { $percent }% of all voters in favour
meter-support-all-groups = { $percent }% of all groups in favour
meter-support-all-votes = { $percent }% of all possible votes in favour
meter-turnout-members = { $part } of { $all } voted
meter-turnout-groups = { $part } of { $all } voted
meter-turnout-votes = { $part } of { $all } votes cast
meter-needs = needs { $needed }
meter-minimum = quorum of { $needed }
meter-minimum-reached = quorum of { $needed } reached
meter-consent = decided by consent
meter-approvals = { $count } of 2 approvals
rule-any-two = Any two Yes votes approve it.

## Joint decisions

stage-permission = Step 1 of 2: permission to propose
stage-joint = Joint decision
permission-explained = This vote only decides whether your group proposes this to { $group }. Every group then votes on it.
go-to-joint-decision = Go to step 2, the joint decision.
done-in-joint-group = This is a decision of { $group }.
on-behalf = You vote as a member of { $group }, which then votes for all of you.
on-behalf-of-coop = You vote as the delegate of { $group }.
groups-voting = How the groups are voting
including-you = { $members }, including you
group-voted = vote: { $vote }
group-vote-sent = sent: { $vote }
no-vote-yet = hasn't voted yet
group-is-voting = voting
own-vote-yes = Voted Yes
own-vote-no = Voted No
own-vote-for = Voted in favour
own-vote-against = Didn't vote in favour
named-vote-yes = { $group } voted Yes
named-vote-no = { $group } voted No
named-vote-for = { $group } voted in favour
named-vote-against = { $group } didn't vote in favour
own-vote-is-certain = the remaining votes can't change the group's support
outcome-may-propose = Agreed to propose it
joint-result = Joint result: { $outcome }
joint-undecided = No joint result yet
news-own-vote = { $group }: the group's vote on { $title }: { $outcome }
group-abstains = { $group } abstains
group-cannot-vote-yes = The group can no longer reach the support that it needs to vote Yes
status-abstained = abstained
outcome-abstained = The group abstains
outlook-abstaining = The group would abstain
abstains-below-share = A majority was in favour, but the group's rule for a Yes needs { $share }, so the group abstains.
abstains-below-share-of-all = More voted yes than no, but the group's rule for a Yes needs { $share } of all possible votes, so the group abstains.
abstains-without-consent = A majority was in favour, but the group's rule for a Yes wasn't met, so the group abstains.
own-group-not-voting = You take part through your own group, which has no vote open for you on this yet.
private-vote = Only its members can read its vote
groups-hidden = { $count ->
        [one] 1 more group isn't shown
       *[other] { $count } more groups aren't shown
    }
delivery-counted = Counted { $at }
delivery-late = Arrived too late, { $at }
delivery-superseded = Arrived after the decision had ended, { $at }
delivery-moot = Arrived when the group had no vote, { $at }
delivery-sent = Sent { $at }, and not counted yet

## The picture of a joint decision

flow-needs = needs { $needed } of { $all }
flow-weight = { $votes } in { $group }
flow-to-come = { $votes } votes still to come
flow-one-to-come = { $votes } vote still to come
flow-more-groups = { $count } more groups
flow-more-groups-votes = yes: { $yes }, no: { $no }
flow-show-others = Show the other { $count } groups
flow-inside = The groups in { $group }
flow-in-words = Each group's vote in detail
flow-direct-voters = { $count ->
        [one] Includes 1 member who votes directly
       *[other] Includes { $count } members who vote directly
    }
deciding-decides = { $count ->
        [one] Your vote decides this
        [2] Your vote decides this for both groups
       *[other] Your vote decides this for all { $count } groups
    }
deciding-can-decide = { $count ->
        [one] Your vote can decide this
        [2] Your vote can decide this for both groups
       *[other] Your vote can decide this for all { $count } groups
    }
deciding-passes = With { $choice }, it passes.
deciding-fails = With { $choice }, it fails.

## The line of a review

status-awaits-review = waiting for its review
next-review-begins = The review begins
review-not-begun = { $group } will review it
review-waits-for-place = Waiting for a free place, because { $count } reviews are open
review-being-sent = It hasn't been sent yet
review-date-unknown = No date until the review begins
review-heading = Review
review-team-decided = { $group } decided
review-team-blocked = Blocked in { $group }
review-can-stop = { $group } can stop it
review-must-approve = { $group } must approve it
review-voting = Vote on a veto in { $group }
review-stopped = { $group } stopped it
review-not-stopped = { $group } didn't stop it
review-approved = { $group } approved it
review-refused = { $group } refused it
review-not-approved = { $group } didn't approve it in time
review-missed = { $group } didn't review it
review-skipped = The review by { $group } was skipped
review-over = The review by { $group } has ended
review-ended-on = Review ended { $day }
review-ahead = { $subject ->
        [payment] It can be paid
       *[other] It goes ahead
    }
review-continues = { $subject ->
        [payment] The payment's next step begins
       *[other] The decision's next step begins
    }
review-went-ahead = { $subject ->
        [payment] The payment went ahead
       *[other] The decision went ahead
    }
review-not-ahead = { $subject ->
        [payment] Nothing is paid
       *[other] It doesn't go ahead
    }
review-if-veto-fails = Only if the veto fails
review-if-approved = Only if it is approved by { $at }
review-propose-again = The group can make a new proposal
review-do-nothing = If you agree with it, do nothing.
votes-before-review = The vote in { $group }, before the review
status-veto-carried = veto passed
outcome-stopped = Agreed, but not carried out
step-agreed = Agreed, subject to review
step-vetoed = Vetoed by the oversight group
step-ratified = Approved by the oversight group
step-not-ratified = Not approved by the oversight group

## Groups on other sites

remote-identity = on { $site }, local ID { $code }
remote-on-site = On { $site }
remote-never-heard = On { $site } · not heard from yet
remote-heard-now = On { $site } · last heard from just now
remote-unreachable-now = On { $site } · can't be reached right now
remote-last-heard = On { $site } · last heard from { $when }
remote-member = A member of { $group }
remote-waiting-for = Waiting for { $group }
remote-waits-for-answer = It goes ahead only once their site reports that they haven't stopped it.
remote-restored = The site of { $group } was restored from a backup on { $at }, and may have lost recent proposals, votes and comments. Propose again anything that is missing.
remote-halted = The site of { $group } has sent messages that contradict each other. Nothing more from it counts until its host has fixed that.
remote-unreachable = The site of { $group } can't be reached right now. Your votes and comments are kept here, and are sent when it is back.
remote-silent = The site of { $group } hasn't answered since { $day }. Members can decide to end the partnership.
remote-silent-overseer = The site of { $group } hasn't answered since { $day }. Members can decide to end the partnership. Decisions that are waiting for that group then lapse.
remote-propose-end = Propose ending the partnership
remote-end-title = End the partnership with { $group }
remote-dismiss = End oversight by { $group }, if its site has been silent for 90 days or it has no voting members left
remote-held-lapse = Decisions that are waiting for its review lapse. To go ahead with one, propose it again.
remote-proposal = the proposal { $title }
remote-withdrawal = the withdrawal of a proposal
remote-entry = an entry of { $amount } in the books
receipt-other-site = Sent to { $group }. Its site hasn't confirmed this yet.
receipt-other-site-refused = { $group } refused the proposal.
remote-on-its-way = Sent to { $group }: { $what }. Its site hasn't confirmed this yet.
remote-refused = { $group } refused { $what }: { $reason }.
remote-refused-quota = it has had too many requests from this group, so try again tomorrow
remote-refused-ended = the partnership between the groups has ended
remote-refused-repeated = it already has this
remote-refused-unknown = its site doesn't know what this is about, perhaps because it was restored from a backup
remote-refused-invalid = its site can't accept this from your group
problem-content-not-arrived = This proposal comes from another site, and its wording hasn't arrived. You can vote as soon as it has.
remote-discussion = Members of all partners read this on their own sites, and each site's host can read it too. What you delete is deleted on every site.
remote-draft = This is a draft. Partners on other sites can't see it until it is proposed, so start a discussion to ask them.
remote-meeting-here = Members on other sites see the time, the place and the agenda. Attendance and minutes stay on this site.
remote-money-in = Money in
remote-money-out = Money out
remote-money-without-names = Names and descriptions stay on the team's site, except in decisions that your group reviews.
problem-meeting-elsewhere = This meeting was called on another site, which keeps its attendance and minutes. Ask the organiser for a copy.
problem-on-other-site = This group is on another site, so this isn't available here.
plain-why-proxy-too-long = This is too long to send to a group on another site. Shorten it, or split it into several proposals.
plain-why-proxy-not-carried = This can't be done with a group on another site.
plain-why-proxy-other-terms = This differs from what the two groups agreed in the invitation.
plain-why-proxy-ended = The partnership with the group on another site has ended, and a new one needs a new invitation.
plain-why-proxy-still-reviews = Only the oversight group can end its reviews, unless its site has been silent for 90 days.
plain-why-proxy-unknown-proposal = The group on another site doesn't know this proposal, or your group didn't make it.
plain-why-proxy-no-books = The joint group's site hasn't sent its books yet. Try again once it is back in touch.
plain-why-proxy-no-document = The other site hasn't reported that the group has this document.

## Discussion and search

proposer = proposer
reply = Reply
post-reply = Post reply
add-a-comment = Add a comment
comment-help = You can use **bold**, *italics*, lists and @Full Name.
audience = Who reads the discussion
audience-all = With all partners ({ $count })
audience-oversight = Team and oversight group ({ $count })
audience-only = Only { $group } ({ $count })
readers-own = Only the members of { $group } and this site's host can read this.
readers-oversight = The members of { $groups } can read this with your name. So can this site's host.
readers-oversight-sites = The members of { $groups } can read this with your name. So can the hosts of their sites.
readers-joint-sites = The members of all partners in { $group }, now { $partners }, can read this with your name. So can the hosts of their sites.
readers-joint = The members of all partners in { $group }, now { $partners }, can read this with your name. So can this site's host.
readers-people = Everybody else in { $group } can read it too, including any delegates and officers.
author-of-group = { $name } ({ $group })
author-former = A former member
problem-comment-invalid = This comment can't be posted.
discussion-members-only = Only this group's members can read its discussion.
sign-in-to-read = Sign in to read it.
comments = Comments
search-everything = Search decisions and comments
search-prompt = Search the decisions, polls and comments in all your groups.
search-nothing = Nothing matches your search.
search-needs-group = Search covers your own groups. To search another, open its decisions.

## Home

home-greeting = Hello, { $name }
home-summary = { $count ->
        [one] One thing needs you.
       *[other] { $count } things need you.
    }
home-sign-in = You aren't signed in. Sign in to see everything that is waiting for you.
home-incomplete = We can't check all your groups right now, so something may be missing here.
home-no-mail = You get no email about { $group }. Change your notifications.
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
after-promised = after { $amount } approved and not yet paid
in-common-fund = of the group's own money
turnout = Turnout
how-we-decide = How we decide
most-proposals = For most proposals
read-the-rules = Read the rules
group-ends = This group ends { $at }.
officers = Officers
member-groups = Member groups
on-another-site = Hosted on another site
invited = invited
verify-group = Verify this group's address
group-identity = founded { $day }, ID { $code }

## Members

search-members = Search members
picker-prompt = Type a name or a member number.
picker-no-match = No member who can be chosen has this name or number.
picker-matches =
    { $count ->
        [one] 1 member matches.
       *[other] { $count } members match.
    }
picker-many-matches = Many members match. Type more of the name to see others.
member-joined = Joined { $day }
member-former = Former member
member-voting = { $count ->
        [one] Voting member
       *[other] Member with { $count } votes
    }
member-left = Left { $day }

## New proposal

menu-statement = Agree on something. No money moves.
menu-spend = Pay an invoice, or repay a member.
menu-poll = Offer several choices or candidates. The result isn't binding.
menu-rule = Change how many must vote or agree, or for how long.
menu-document = Approve minutes, a policy or an agreement.

## Rules

rules-version = Version { $version }. Any member can propose a change.
rules-change = Change
rule-title = Change the voting rule: { $topic }
submit-proposal = Submit proposal
rules-details = Details
rules-more-stages = A waiting period or a review can follow.
rules-add-review = Add the oversight group's review to the rules, and change nothing else
rules-read-changes = Read each change
sentence-rule = A proposal passes with: { $value }
sentence-joint-rule = We vote Yes in a joint decision with: { $value }
rule-ordinary = Our ordinary rule
sentence-quorum = At least { $value }% must take part.
sentence-period = Voting stays open for { $value } days.

## More about a proposal

pay-from-round = { $payment }, from funding round { $cycle }
admit-member = Add { $name } as a voting member
admit-observer = Add { $name } as an observer, without a vote
adopt-document = Adopt the document { $title }
adopt-document-as = Adopt { $title } as { $kind }
adopt-terms = Agree to the terms
motion-join = Start sharing resources with other groups
motion-change = Change our arrangements for shared resources
motion-approve = Approve { $subject }
motion-pay = Pay for { $subject }
motion-pay-amount = Pay { $amount } for { $subject }
motion-several-costs = { $count } shared costs
motion-about-booking = a booking
motion-about-exchange = an exchange
motion-about-aid = mutual aid
motion-about-work = work
motion-about-investment = a joint investment
motion-about-dispute = the resolution of a dispute
motion-about-agreement = an agreement
read-full-text = Read the full text
full-terms = Full terms
summary-share = We put in
summary-fraction = { $fraction } of income and costs
summary-due = We pay
summary-once-agreed = Once all have agreed
summary-both-agree = Both groups must agree
summary-account = Holds the money
summary-representative = Proposes for us
summary-booking-limit = Bookings up to { $amount } need no vote
summary-booking-vote = Every booking needs a vote
summary-steward = Manages our resources
summary-paying = Paying partners
summary-paying-limit = The treasurer, up to { $amount } every { $time } without a vote
recover-summary = After a waiting period, replace the passkeys of { $name } with a new one
uphold-summary = Move the account of { $name } to a new passkey
code-check = Before you vote, ask each member named above for their short code, in person or on a call. Enter it here.
code-check-submit = Check
code-check-matches = The code matches the new passkey.
code-check-differs = The code doesn't match. Check for typos. If it is right, the new passkey may be somebody else's, so don't vote yes.
verify-action = Verify the exact action
receipt-proposed = You proposed { $title }. Proposing isn't voting, so remember to vote on it.
receipt-veto-heading = Now vote on your veto
receipt-veto-proposed = The decision is on hold. It is stopped only if your group votes for the veto.
receipt-veto-voted = You proposed the veto, and your Yes is counted.
receipt-proposed-jointly = You proposed { $title }. Please remember to vote in your own group.
groups-voted = How the groups voted
count-groups = { $count ->
        [one] 1 group
       *[other] { $count } groups
    }
times-in-zone = Times are in { $zone }.
reviewed-by = { $group } reviews this decision.
oversight-proposed-earlier = This was proposed before { $group } began its reviews, so it has none.
review-rule = How the review works

## A member

member-no-votes = No votes yet.
member-manage = Manage your membership
member-help = Help this member
member-verify = Verify this member's keys
health-lead = Whether the group reaches decisions, and who has the most say.

## Polls, drafts and comments

started-by = Started by { $name }, { $day }
recent-comments = Recent comments
no-recent-comments = Nobody has commented on a proposal in the last two weeks.
no-comments = You haven't posted anything yet.
close-poll = Close this poll early
submit-close-poll = Close the poll now
delete-comment = Delete
poll-has-closed = closed
poll-turnout = { $part } of { $all } answered
problem-upload-signed-out = The file wasn't uploaded, because you aren't signed in as a member. Go back, sign in, and choose the file again.

## The inbox, mail and feeds

need-poll = Answer a poll
need-invitation = Invitation to a joint group
news-comment = { $group }: { $name } commented on “{ $title }”
home-updates = Updates
update-silence = This site hasn't heard from the site of { $group } since { $day }. Votes and payments are waiting, so contact that group another way.
update-result = Result of { $title }: { $outcome }
update-failed = { $title } passed, but couldn't be carried out
update-debt = { $payer } owes { $payee } { $amount }
joint-group-ended = { $group } has ended
update-departure = { $partner } is no longer a partner in { $group }
update-concern = { $group } raised a concern about { $title }
update-draft = New draft: { $title }
update-round = New sharing round: { $title }
need-become-house = Request to oversee a group
need-appoint-house = Offer to oversee your group
invitation-rules = Read the rules of { $group }
home-bookings = Your bookings
private-links = Calendar and feed
col-private-feed = Your feed

## Invitations and logos

next-steps = Next steps
invitation-code = People can also scan this code.
copy-link = Copy link
link-copied = Copied
admission-pending = A member has proposed adding you. You can take part once the group has voted yes.
page-logo = Logo
add-logo = Add a logo
about-logo = Choose a square PNG, JPEG or WebP image of up to { $kilobytes } kB. The logo is public, and any member can change it.
logo-uploaded-by = Uploaded by { $name }, { $day }
submit-remove-logo = Remove logo
plain-detail-logo-not-an-image = This file isn't a PNG, JPEG or WebP image.
problem-logo-changed = Another member has just changed the logo. To replace theirs, choose your file again.

# Addresses and hashes that are folded out of a sentence
folded-address = the address below
folded-address-ending = the address that ends in { $ending }
folded-hash = shown below
verify-sentence = Verify
verify-addresses = Verify the payees' addresses
text-checksum = a text with the checksum { $hash }
