## Silent partners, voting days and other changes in a joint group

silent-partner = { $group } hasn't answered since { $day }. Contact that group another way. From { $from }, the other partners can remove it without its vote.
silent-partner-removable = { $group } hasn't answered since { $day }. The other partners can now remove it without its vote.
silent-own-group = Nobody in { $group } has voted on a joint decision since { $day }. From { $from }, the other partners can remove your group. One member's vote on any joint decision prevents that.
propose-remove-silent = Remove silent partners
about-remove-silent = The other partners decide, and the vote stays open until its deadline. A vote by any member of a silent partner stops the removal. A removed partner keeps what it is owed, and can be invited again.
silent-removal-title = Remove { $groups }
problem-no-silent-partner = No other partner has been silent for 90 days.
sentence-members-period = The partners' members get { $value } days to vote. The joint deadline adds time to pass their votes on.
members-period-note = The partners' members would get { $time } to vote. The rest of the time is for passing their votes on.
plain-why-charter-lead-time-above-promise = This group has promised a joint group that it can vote within { $promised }, so it can't require { $own }. To give members longer, change the joint group's voting rule.
page-books-holder = Change the account holder
books-about-holder = The partners of { $group } decide this like a payment. The present account holder then transfers the money to the new one, whose treasurer confirms that it has arrived.
books-title-holder = Make { $group } the account holder
books-share-refused = { $group } voted not to pay { $amount } into { $venture }
forming-refused-by = Turned down by { $groups }.
forming-too-few-voted = Too few voted
forming-undecided = Hasn't decided yet
forming-call-off = Call it off
forming-about-call-off = Your group can vote to withdraw. That ends the plan, and every approved share returns at once.
forming-title-call-off = Call off { $group }
forming-answer-elsewhere = This invitation is for { $group }, which is on { $site }. Send the link to a member of one of its partners on that site. Once they have answered, your group votes on joining too.
last-representative = { $name } is this group's only representative. Until it appoints another, each proposal to a joint group needs an extra vote here.
representative-has-left = Your representative has left: appoint another
cli-own-vote-for = this group voted in favour
joint-decision-of = This is a joint decision of { $group }.
joint-already-decided = Already decided by the other partners
