## Socios que no responden, plazos y otros cambios en un grupo conjunto

silent-partner = { $group } no responde desde el { $day }. Contacta con ese grupo por otra vía. A partir del { $from }, los demás socios podrán excluirlo sin su voto.
silent-partner-removable = { $group } no responde desde el { $day }. Los demás socios ya pueden excluirlo sin su voto.
silent-own-group = Nadie de { $group } ha votado una decisión conjunta desde el { $day }. A partir del { $from }, los demás socios pueden excluir a tu grupo. Para evitarlo basta con que un miembro vote cualquier decisión conjunta.
propose-remove-silent = Excluir a los socios que no responden
about-remove-silent = Deciden los demás socios, y la votación sigue abierta hasta el final del plazo. Si vota cualquier miembro de un socio que no respondía, la exclusión no se lleva a cabo. El socio excluido conserva lo que se le debe y puede ser invitado de nuevo.
silent-removal-title = Excluir a { $groups }
problem-no-silent-partner = Ningún otro socio lleva 90 días sin responder.
sentence-members-period = Los miembros de los socios tienen { $value } días para votar. El plazo conjunto añade tiempo para transmitir sus votos.
members-period-note = Los miembros de los socios tendrían { $time } para votar. El resto del plazo sirve para transmitir sus votos.
plain-why-charter-lead-time-above-promise = Este grupo ha prometido a un grupo conjunto que puede votar en { $promised }, así que no puede exigir { $own }. Para dar más tiempo a los miembros, cambia la regla de votación del grupo conjunto.
page-books-holder = Cambiar el titular de la cuenta
books-about-holder = Los socios de { $group } lo deciden como un pago. Después, el titular actual transfiere el dinero al nuevo, cuya tesorería confirma que ha llegado.
books-title-holder = Nombrar a { $group } titular de la cuenta
books-share-refused = { $group } votó no aportar { $amount } a { $venture }
forming-refused-by = Rechazado por { $groups }.
forming-too-few-voted = Votaron muy pocos
forming-undecided = Aún no ha decidido
forming-call-off = Cancelar el proyecto
forming-about-call-off = Tu grupo puede votar retirarse. Eso pone fin al plan, y cada aportación aprobada se devuelve de inmediato.
forming-title-call-off = Cancelar { $group }
forming-answer-elsewhere = Esta invitación es para { $group }, que está en { $site }. Envía el enlace a un miembro de uno de sus socios en ese sitio. Cuando haya respondido, tu grupo también votará la adhesión.
last-representative = { $name } es la única persona que representa a este grupo. Hasta que se nombre a otra, cada propuesta a un grupo conjunto necesitará una votación más aquí.
representative-has-left = Quien representaba al grupo se ha ido: nombra a otra persona
cli-own-vote-for = este grupo votó a favor
joint-decision-of = Es una decisión conjunta de { $group }.
joint-already-decided = Ya lo han decidido los demás socios
