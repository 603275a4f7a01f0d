# Stages and results

status-notice = voting opens soon
status-nominating = nominations open
status-counting = being counted
status-not-counted = not counted
vote-kind-election = Election
vote-kind-secret-election = Election by secret ballot
vote-kind-secret = Secret ballot
vote-kind-runoff = Run-off
outcome-not-counted = Not counted
outcome-elected = Elected: { $names }
outcome-tied = Tied
outcome-nobody-elected = Nobody was elected
voting-opens = Voting opens { $at }.
opens = voting opens { $at }
next-notice = Voting opens
later-count = The tellers count the ballots
later-take-office = The winners take office
later-after-count = Automatically, after the count
step-election-counted = Counted
news-notice = { $group }: notice of { $title }. Voting runs from { $from } until { $at }
member-is-recused = { $name } has no vote, because this proposal is about them.
you-are-recused = This proposal is about you, so you have no vote. You can still comment.
election-decides = What this election decides
election-summary = Fill { $count ->
        [one] 1 place
       *[other] { $count } places
    } in the role { $role }
election-outgoing = Outgoing: { $names }
tellers-proposed = Appoint { $names } as tellers. Any { $count } of them can count a secret ballot.
result-after-count = The result stays secret until voting has closed and the tellers have counted.
result-after-close = The result appears when voting closes.
result-being-counted = Voting has closed, and the tellers are counting. Their deadline: { $at }.
result-too-few = Too few members voted, so the ballots weren't counted. Nothing changes.
result-not-counted = Too few tellers counted in time, so nothing was decided. These tellers didn't count: { $names }. You can hold the vote again.
result-not-counted-joint = Too few tellers counted in time, so these ballots play no part in the joint decision. These tellers didn't count: { $names }.
delivery-not-counted = Too few tellers counted in time
delivery-after-count = The tellers count it by { $at }
count-marks = { $count ->
        [one] 1 vote
       *[other] { $count } votes
    }
count-first-choices = { $count ->
        [one] 1 first choice
       *[other] { $count } first choices
    }
candidate-elected = Elected
took-office = { $names } took office.
left-office = { $names } left office.
stay-in-office = Staying in office, because places are unfilled: { $names }.
tie-has-runoff = { $names } tied. A run-off decides between them.
tie-after-runoff = { $names } tied again. Call a new election for the remaining places.
count-blank = { $count ->
        [one] 1 ballot was blank.
       *[other] { $count } ballots were blank.
    }
support-needed = A winner needed the support of at least { $count } of the { $all } ballots.
go-to-runoff = Go to the run-off
go-to-first-election = See the first vote
stv-rounds = See the count, round by round
stv-quota = A candidate is elected on reaching { $count ->
        [one] 1 vote
       *[other] { $count } votes
    }, or when no more candidates than places remain.
stv-round = Round { $number }
stv-first = Each ballot counts for its first choice.
stv-surplus = The votes that { $name } doesn't need go to the next choices.
stv-exclusion = Excluded with the fewest votes: { $names }.
stv-tie = The totals of round { $number } broke the tie between { $names }.
stv-harmless-tie = The tie between { $names } doesn't affect who wins.
stv-non-transferable = Not transferable

# Candidates

no-candidates = Nobody is standing.
nobody-stood = Nobody stood, so there is no vote.
candidates-statements = Read the candidates' statements
nominee-pending = Nominated by { $name }. Hasn't accepted yet.
want-to-stand = I want to stand
your-candidacy = Edit or withdraw my candidacy
nominate-somebody = Nominate another member
submit-stand = Stand for election
accept-nomination = Accept and stand
save-statement = Save statement
submit-decline-candidacy = Decline to stand
withdraw-candidacy = Withdraw as a candidate
submit-nominate-candidate = Send nomination
field-nominee = Nominee
hint-nominee = They appear on the ballot only if they accept before voting opens.
field-candidate-statement = Your statement
hint-candidate-statement = A few sentences for the ballot. They are public, and can't be erased.
hint-candidate-statement-private = A few sentences for the ballot. Only members can read them.
problem-notice-ended = The notice period has ended, so it is too late for this.

# Voting

will-be-secret = The ballot will be secret.
demands-so-far = The ballot becomes secret if enough members demand it before then: { $count } of { $needed } so far.
submit-demand-secrecy = Demand a secret ballot
demand-is-public = Others can see who demanded it, and you can't take your demand back. Secret ballots are experimental.
you-demanded-secrecy = You have demanded a secret ballot.
choose-candidates = Choose { $count ->
        [one] 1 candidate
       *[other] up to { $count } candidates
    }
rank-candidates = Rank as many candidates as you like, with 1 for your favourite
marks-chosen = You chose { $count } of { $limit }
ballot-blank = Blank ballot
ballot-blank-hint = Take part without supporting anybody.
fault-candidates-or-blank = Choose either candidates or a blank ballot.
fault-marks = You chose { $count } candidates, and the limit is { $limit }.
fault-rank-twice = You used the rank { $rank } more than once. Give each candidate a different number.
submit-ballot = Cast my ballot
cast-secret-ballot = Cast my secret ballot
secret-ballot-note = Encrypted on this device. Others see that you voted, but not how. You can change it until voting closes.
field-voter = Ballot of
proxy-ballot = You are voting on behalf of { $name }.
ballot-by-proxy = { $vote } (cast by { $name } as delegate)
cast-own-ballot = Go to my own ballot
vote-as-proxy = Vote on behalf of { $name }
change-proxy-vote = Change the vote I cast on behalf of { $name }
ballot-in-box = Your ballot is in the box.
ballot-was-counted = Your ballot was counted.
ballot-not-counted = You voted, but the ballots weren't counted.
no-ballot-of-yours = You haven't voted on this.
has-voted = voted
problem-not-voting = Voting isn't open now. The proposal shows when it opens and closes.
problem-not-their-delegate = You can't vote on behalf of this member. They have voted themselves, or you aren't their delegate in this vote.
problem-ballots-unreadable = This site can't read all the ballots. Tell the person who runs it.
box-unreadable = The ballot box can't be read at the moment. Try again later.
box-not-standard = This proposal names a ballot box that isn't Folkmoot's standard one. It could report false results. Don't rely on it unless somebody you trust has checked it: { $address }
box-unchecked = We couldn't check that this proposal names Folkmoot's standard ballot box. Reload the page before you vote.

# Secrecy and the booth

who-counts = Who counts the ballots
tellers-summary = Any { $count } of these { $all } tellers, together. They open only the totals.
secrecy-experimental = Experimental
secrecy-limits = Secret ballots are experimental: know the limits
secrecy-unreviewed = No independent cryptographer has reviewed Folkmoot's secret ballots yet.
secrecy-host = When you vote here, you trust this site's host, who could alter the page to read or change your choice.
secrecy-tellers = If { $count } tellers combine their codes, they can read every ballot unnoticed, even years later. They can't change the result.
secrecy-buying = Secrecy doesn't prevent vote buying or pressure. Somebody could watch you vote, or ask for proof.
secrecy-unanimous = Who voted isn't secret, so a unanimous result reveals everybody's choice.
page-booth = Use your own copy of the booth
own-booth-why = The booth is one file that encrypts your choice offline. With your own copy, you trust the tellers and whoever gave you the file, and this site gets only the encrypted ballot.
own-booth-save = Save the booth, and keep it for next time.
own-booth-verify = Check that it is genuine
own-booth-checksum = Compare your file's SHA-256 checksum with that of a copy from a source other than this site. This site's copy has:
own-booth-open = Open the booth in your browser, and give it this file.
download-booth = Download the booth
download-paper = Download the ballot paper of { $name }
download-ballots = Download the ballots
download-ceremony = Download the file for this step
field-booth-output = Paste the booth's output
hint-booth-output = Never type your choice or a teller's code here.
fault-booth-output = This isn't the booth's output for this step. Copy all of it again.
submit-booth = Review and sign
booth-needs-script = This needs JavaScript, because it runs on your own device.
booth-failed = We couldn't finish this. Check your connection, and reload the page.
page-check = Check the ballots
check-my-ballot = Check my ballot
check-the-count = Check the count
check-explained = Your device checks every ballot and repeats the count. It opens no secret ballot.
tracking-code = Your tracking code (optional)
tracking-code-hint = The browser in which you voted fills this in. It identifies your ballot, but doesn't reveal your choice.
check-now = Check now
check-running = Checking…
check-valid = Ballots checked: %. All are valid.
check-correct = The result matches the ballots.
check-missing = No ballot has this tracking code. Check it for typing mistakes. Each time you vote, you get a new code. If this is your latest, tell the tellers, and vote again if voting is still open.
check-independently = Check with your own copy of the booth

# Tellers

teller-ready = Key ready
teller-steps = { $count } of 3 steps done
teller-counted = Has counted
teller-awaited = Hasn't counted yet
teller-silent = Didn't count
teller-not-needed = Wasn't needed
page-tellers = Set up the tellers' key
key-explained = The tellers create the key that locks secret ballots in three short steps. Every teller must finish a step before the next begins, so it is quickest to do it together.
key-waiting = You have finished this step. The other tellers must finish it too. Your home page will show when you are needed again.
key-is-ready = The key is ready, and the group can hold secret ballots. Tellers need their codes for every count.
key-step-1 = Step 1 of 3: save your code, and type it back
key-step-2 = Step 2 of 3: add your part of the key
key-step-3 = Step 3 of 3: confirm the key
key-step-submit = Finish step { $step }
key-next-step = Take the next step
key-fingerprint = If a teller or a voter asks, the key's fingerprint is:
teller-code = Your teller's code
teller-code-hint = The 32 letters and digits on your sheet. They aren't saved or sent.
teller-code-of = Teller's code of { $name }, { $group }, { $day }
teller-code-keep = Print this code or write it down. If you leave this page before finishing the step, you get a different code. You need it for every count, and nobody can restore it. Show it to nobody, not even another teller. Destroy it after your last count.
teller-code-print = Print
teller-code-saved = I have it on paper
teller-code-show = Show the code again
teller-members = Members and their numbers
teller-confirm = I have checked: continue
teller-other-code = This is another teller's code. They must sign in themselves to use it.
teller-trusts-host = Here you trust this site's host not to alter the page and read your code. Your own copy of the booth is safer.
page-count = Count the ballots
count-explained = Your device checks every ballot and adds them up. Your code helps to open only the totals.
count-by = { $count } ballots to count. Deadline: { $at }
count-waiting = You have done your part. The result appears when enough tellers have counted.
count-complete = The count is complete.
count-tellers-only = Only this vote's tellers can count it.
count-not-now = There is nothing to count now.
inbox-count = Count

# Setting up

page-elections = Elections
menu-hold-election = Hold an election
menu-election = Members stand and vote. The winners take office.
elections-explained = Members stand during a notice period, and then everybody votes. The winners take office automatically.
elections-first = Before you can call an election
elections-setup = Set-up
elections-ready = Ready
elections-to-do = To do
elections-step-bylaws = Bylaws
elections-why-bylaws = They set the notice period, and say which votes are secret.
elections-step-role = A role to fill
elections-why-role = For example a chair, or a board with several places.
elections-step-tellers = Tellers
elections-why-tellers = Secret ballots need 3 to 9 members who count them together.
elections-step-key = The tellers' key
elections-why-key = Once appointed, each teller prints a code and takes three short steps.
elections-need-upgrade = This group's contract is too old for bylaws and elections. The group must upgrade it first: ask the site's host how.
elections-need-people = A group that has other groups as members can't hold elections. Appoint people to its roles with a proposal instead.
elections-need-five = Your bylaws make elections secret. That needs at least 5 voters, and the group has { $count }. Invite more members, or switch to open elections.
elections-need-tellers = Your bylaws make elections secret, and the group doesn't have enough tellers to count them. Appoint tellers below, or switch to open elections.
elections-need-key = Your bylaws make elections secret, and the tellers haven't set up their key yet. Ask them to finish, or switch to open elections.
propose-open-elections = Propose open elections
about-open-elections = In an open election, everybody can see how each member voted. The group votes on this change first, as on any change to its rules. The rest of the bylaws stays the same.
open-elections-title = Hold elections by open ballot
open-elections-pending = A proposal to switch to open elections is under way.
wizard-secret-elections = A secret election needs at least 5 voters and 3 tellers. A smaller group can vote to switch to open elections.
see-open-proposal = See the proposal
propose-election = Call an election
about-election = Members can stand as soon as you call the election. Voting opens after the notice period.
election-title = Election: { $role }
field-outgoing = Whose places are up for election?
hint-outgoing = They can stand again. To replace somebody more than 90 days before their term ends, a winner needs at least half of the ballots.
fault-no-vacancy = The role has no vacant place. Choose at least one holder.
field-places-to-fill = Places to fill
hint-places-to-fill = Include the places of outgoing holders.
field-voting-method = How members vote
voting-method-up-to = One mark for each place
voting-method-approval = Mark any number of candidates
voting-method-stv = Rank the candidates (single transferable vote, never secret)
field-marks = A different limit on marks
hint-marks = Fewer marks than places help a minority to win a place.
fault-marks-when-ranking = Leave this empty if members rank the candidates.
propose-tellers = Appoint tellers
about-tellers = Tellers count secret ballots together. Choose reliable members who are independent of each other. They replace any current tellers.
field-tellers = Tellers
hint-tellers = Choose 3 to 9. With 5, a count works even if 2 are away.
fault-tellers = Choose { $least } to { $most } tellers. You chose { $count }.
field-tellers-needed = Tellers needed for a count
hint-tellers-needed = Leave this empty for a majority, such as 3 of 5.
propose-bylaws = Propose bylaws
about-bylaws = Bylaws add notice periods, secret ballots and elections to your rules. Secret ballots are experimental.
bylaws-adopt = Adopt bylaws
bylaws-change = Change the bylaws
bylaws-summary = Adopt these bylaws
bylaws-heading = Bylaws: notice, secret ballots and elections
bylaws-none = This group has no bylaws. It needs them to hold elections and secret ballots.
bylaws-box = Ballot box: { $address }
field-notice-days = Days of notice
sentence-notice-days = The notice period lasts { $value } days.
field-counting-days = Days for counting
sentence-counting-days = Tellers have { $value } days to count.
field-demand-percent = Share that can demand secrecy
sentence-demand-percent = During the notice period, { $value }% of the voters can demand a secret ballot.
hint-demand-percent = This needs at least 9 voters. Enter 0 to turn it off.
field-support-percent = Minimum support
sentence-support-percent = A candidate needs { $value }% of the ballots to win.
field-max-proxies = Proxies
sentence-max-proxies = A delegate can vote for up to { $value } other members.
fault-delegate-full = { $name } can't vote for anybody else: the limit per delegate is { $limit }. Choose another member.
proxies-forbidden = The bylaws don't allow voting through a delegate.
field-bylaw = Safeguards
hint-bylaw = A secret ballot needs tellers, at least 5 voters with equal votes, and a rule other than consent.
bylaw-elections = Elections are secret
bylaw-upstream = Our votes on joint decisions are secret
bylaw-recusal = Members have no vote on proposals about themselves
field-notice-for = Decisions that need notice
hint-notice-for = Elections always do.
field-secret-for = Other decisions that are always secret
hint-secret-for = Nobody can propose these until the tellers' key is ready.

# Meetings

meeting-agenda = Agenda
news-meeting = { $group }: meeting on { $at }: { $title }
agenda-empty = No proposals are on the agenda.
agenda-edit = Edit the agenda
field-agenda = Proposals on the agenda
hint-agenda = Each keeps its own voting period.
submit-agenda = Save agenda
col-minutes-text = Minutes
minutes-none = After the meeting, its organiser prepares the minutes here. The results of the votes are filled in automatically.
field-chair = Chair of the meeting
field-secretary = Secretary of the meeting
fault-same-signer = The chair and the secretary must be different members.
field-minutes-notes = Notes
hint-minutes-notes = Where you met, who attended and what you discussed.
submit-minutes = Prepare minutes
minutes-edit = Correct or update the minutes
minutes-sign-again = If the text changes, it must be signed again.
minutes-title = Minutes: { $title }
minutes-action = Proposal: { $action }
minutes-notes-heading = Notes (not from the record of votes)
minutes-signatures = Signatures
minutes-signature = Signature of minutes
minutes-signed = signed
minutes-imported = imported, not verified
minutes-not-officer = { $office } (doesn't currently hold this role in the group)
minutes-unsigned = to sign
submit-sign-minutes = Sign the minutes
need-sign-minutes = Sign the minutes of a meeting
minutes-final = Once the chair and the secretary have signed, the minutes can't be edited.
minutes-download = Download with signatures
problem-minutes-are-final = The chair and the secretary have signed this meeting's minutes, so no part of it can be deleted.
problem-minutes-edited = The minutes changed while you were editing. Read the current version, then send yours again to replace it.
problem-minutes-changed = The minutes have changed. Open the meeting, and read them again before you sign.
problem-minutes-frozen = You can't sign minutes until your account's recovery is completed or cancelled.
problem-meeting-not-editable = Only the organiser, the chair and the secretary can edit a meeting, and only until its minutes are signed.

# Refusals by the group and the ballot box. The English must match the contracts' errors.

why-bylaws-range = { $what } must be from { $min } to { $max }, not { $found }
why-bylaws-places = the number of places
why-bylaws-marks = the number of marks
why-bylaws-voters = the number of voters
why-bylaws-tellers = the number of tellers
why-bylaws-listed-twice = a member is listed twice
why-bylaws-missing = the group must adopt bylaws first
why-bylaws-box-admin = the ballot box must have no admin
why-bylaws-election-alone = an election must be the only action of a new proposal
why-bylaws-unequal = elections and secret ballots need one vote per person, and no member groups
why-bylaws-no-secrecy = the vote must be secret, which needs { $need }
why-bylaws-needs-marks = marks instead of rankings
why-bylaws-needs-threshold = a threshold rule instead of consent
why-bylaws-needs-voters = at least 5 voters
why-bylaws-needs-tellers = enough tellers who have set up their key
why-bylaws-amendment = the new version needs notice or a secret ballot, so it must be a new proposal
why-bylaws-uses-box = this proposal's ballots go to the ballot box
why-bylaws-not-in-box = the ballot box takes no such request for this proposal
why-bylaws-voting-started = voting has started
why-bylaws-in-notice = proposal { $proposal } is in its notice period, not open
why-bylaws-notice-status = in its notice period
why-bylaws-notice-seconds = the seconds of notice
why-bylaws-counting-seconds = the seconds for counting
why-bylaws-kinds = the number of kinds
why-bylaws-threshold = the threshold
why-bylaws-sunset = the seconds of notice and counting before the sunset must be from 0 to { $max }, not { $found }
why-box-stage = that is only possible { $allowed }, not { $now }
why-box-in-notice = during the notice period
why-box-in-voting = while voting is open
why-box-in-counting = during the counting period
why-box-counted = after the count
why-box-too-few = after a vote with too few ballots
why-box-not-counted = after the tellers have missed their deadline
why-box-no-election = the proposal is not an election
why-box-no-candidates = the election has no candidates
why-box-candidates = at most { $limit } candidates are allowed, not { $found }
why-box-marks = at most { $limit } marks are allowed, not { $found }
why-box-nominations = at most { $limit } unanswered nominations are allowed, not { $found }
why-box-own-nominations = at most { $limit } unanswered nominations by one member are allowed, not { $found }
why-box-nominated = member { $seat } is already nominated or standing
why-box-not-a-candidate = member { $seat } is not a candidate
why-box-no-demand = a secret ballot can't be demanded for this proposal
why-box-repeated = member { $seat } has already done this
why-box-secret = the vote is secret
why-box-not-secret = the vote is not secret
why-box-revision = the ballot's revision must be above { $last }, not { $found }
why-box-in-person = member { $seat } has voted in person, so a delegate can't vote for them
why-box-not-a-teller = member { $seat } is not a teller
why-box-step = the key ceremony is at step { $next }, not { $found }
why-box-key-ready = the key ceremony is complete
why-box-proof = the proof of the mark at index { $mark } is invalid for this question, seat and revision
why-box-holder = a holder of the role can stand only if their place is up for election
why-box-coins = the ballot box accepts no coins
why-box-other = proposal { $proposal } doesn't use this ballot box
why-box-too-many = at most { $limit } { $what } are allowed, not { $found }
why-box-statement = at most { $limit } bytes in a statement are allowed, not { $found }
why-box-skipped = at most { $limit } skipped revisions are allowed, not { $found }
why-box-marked-twice = the ballot lists member { $seat } twice
why-box-unsigned = a secret ballot must be a signed order, so that the tellers can check its signature
why-box-no-ceremony = proposal { $proposal } didn't appoint the group's tellers
why-box-length = the { $what } must be { $expected } bytes long, but has { $found }
why-box-malformed = the { $what } contains an invalid key, point or scalar
why-box-limit-proof = the ballot doesn't prove that its number of marks is at most { $limit }
why-box-transport-key = the transport key of the teller at index { $teller } can't be used for encryption
why-box-commitment = the dealing of the teller at index { $teller } doesn't match their commitment
why-box-dealing = the dealing of the teller at index { $teller } has an invalid proof
why-box-confirmation = the confirmation of the teller at index { $teller } is invalid for this key
why-box-share = the share of the teller at index { $teller } is invalid for this key and sum
why-box-total = the total of the mark at index { $mark } is not { $total }

# The same refusals as the web app words them for members.

plain-why-bylaws-missing = The group needs bylaws first. You can propose them on the Elections page.
plain-why-bylaws-unequal = Elections and secret ballots work only if every voter is a person with one vote.
plain-why-bylaws-no-secrecy = The bylaws make this vote secret, which needs { $need }. To vote openly, the group must change its bylaws.
plain-why-bylaws-amendment = This version needs notice or a secret ballot. Make it a new proposal.
plain-why-bylaws-election-alone = An election needs a new proposal of its own.
plain-why-bylaws-uses-box = This vote uses a different kind of ballot. Open the proposal, and vote there.
plain-why-bylaws-not-in-box = This step doesn't apply to this proposal. Your home page shows what you can do now.
plain-why-bylaws-voting-started = You can't withdraw an election or a secret vote once voting has started.
plain-why-bylaws-in-notice = Voting hasn't opened yet. The proposal shows when it does.
plain-why-bylaws-sunset = The group ends too soon: the notice period and the count would leave no time to vote.
plain-why-full = That member can't vote for anybody else: the limit per delegate is { $limit }.
plain-why-box-stage = You can only do this { $allowed }.
plain-why-box-no-candidates = { nobody-stood }
plain-why-box-candidates = The ballot is full: an election can have up to { $limit } candidates.
plain-why-box-marks = You chose { $found } candidates, and the limit is { $limit }.
plain-why-box-nominations = Too many nominations are waiting for an answer: the limit is { $limit }. Members can still stand themselves.
plain-why-box-own-nominations = Too many of your nominations are waiting for an answer: the limit is { $limit }.
plain-why-box-nominated = That member is already nominated or standing.
plain-why-box-not-a-candidate = That member isn't a candidate. Open the election to see who is standing.
plain-why-box-holder = A member who holds this role can stand only if their own place is up for election.
plain-why-box-no-demand = This vote is already secret, or can't be made secret.
plain-why-box-repeated = You have already done this.
plain-why-box-secret = This vote is now secret. Open the proposal again to continue.
plain-why-box-not-secret = { plain-why-bylaws-uses-box }
plain-why-box-revision = This ballot is out of date. To change your vote, open the proposal and vote again.
plain-why-box-skipped = { plain-why-box-revision }
plain-why-box-in-person = That member has voted themselves, so you can't vote on their behalf.
plain-why-box-not-a-teller = Only a teller can do this.
plain-why-box-step = The tellers are at step { $next }, and this was for step { $found }. Open the tellers' page again.
plain-why-box-key-ready = The tellers' key is already set up.
plain-why-box-no-ceremony = The group has other tellers now. Open the tellers' page again.
plain-why-box-proof = This ballot is damaged, or was made for another vote or member. Vote again with a new ballot paper.
plain-why-box-limit-proof = { plain-why-box-proof }
plain-why-box-length = The booth's output is damaged, or was made for something else. Repeat this step from the start.
plain-why-box-malformed = { plain-why-box-length }
plain-why-box-transport-key = { plain-why-box-length }
plain-why-box-total = { plain-why-box-length }
plain-why-box-share = This doesn't match your part of the tellers' key. Repeat this step from the start, with the code that you saved.
plain-why-box-commitment = { plain-why-box-share }
plain-why-box-dealing = { plain-why-box-share }
plain-why-box-confirmation = { plain-why-box-share }
