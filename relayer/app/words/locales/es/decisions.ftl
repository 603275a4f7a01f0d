## The frame

nav-commons = Recursos
nav-sign-in = Entrar
nav-you = Tú
nav-sections = Secciones
your-groups = Tus grupos
export = Exportar
about-this-page = Verificar esta página
page-search = Buscar

## Groups

page-groups = Grupos
search-groups = Buscar grupos
no-groups = No se han encontrado grupos.
your-group = tu grupo
count-members = { $count ->
        [one] 1 miembro
       *[other] { $count } miembros
    }
count-open = { $count ->
        [one] 1 propuesta abierta
       *[other] { $count } propuestas abiertas
    }
count-voted = han votado { $part } de { $all }

## A proposal

closes = cierra: { $at }
closes-own-vote = la votación de tu grupo cierra: { $at }
closes-joint-vote = la votación conjunta cierra: { $at }
proposed-by = Propuesta de { $name }, { $day }
asked-by = Consulta de { $name }, { $day }
a-non-member = alguien ajeno al grupo
pay-member = Pagar { $coins } a { $name }
pay-group = Pagar { $coins } al grupo { $name }
pay-outside = Pagar { $coins } a una cuenta externa
timeline = Calendario
next-open = Se cierra la votación
next-resolving = Se resuelven las objeciones
next-delayed = Termina el periodo de espera
next-referred = Termina la revisión
later-delay = Periodo de espera
later-review = Revisión del grupo de supervisión
later-roll-up = Se cuenta el voto del grupo
later-after-vote = Automáticamente, al terminar la votación
later-by = Como muy tarde: { $at }
later-execution = Se ejecuta la decisión
later-automatic = Automáticamente, si se aprueba
see-who-voted = Ver quién ha votado
has-not-voted = no ha votado
verify-decision = Verificar esta decisión

## Voting

cast-vote = Votar
add-a-reason = Añadir un motivo
change-vote = Cambiar mi voto
sign-in-to-vote = Inicia sesión para votar
vote-public-final = Tu voto es público y no podrás cambiarlo.
vote-public-changeable = Tu voto es público. Puedes cambiarlo hasta el cierre.
vote-sending = Enviando tu voto…
vote-not-sent = No podemos conectar con el sitio, así que no sabemos si tu voto ha llegado. Comprueba la conexión y recarga la página para saberlo.
you-voted-in = { $kind ->
        [abstain] Te has abstenido en { $group }.
        [stand_aside] Te has apartado en { $group }.
        [block] Has votado bloquear en { $group }.
        [consent] Has dado tu consentimiento en { $group }.
        [object] Has presentado una objeción en { $group }.
        [delegated] Tu voto en { $group }: { $vote }.
       *[other] Has votado { $vote } en { $group }.
    }
see-receipt = Ver mi recibo
own-vote-closed = La votación ya ha terminado en tu grupo.

## Results

votes-so-far = Votos hasta ahora
outlook-passing = va camino de aprobarse
outlook-failing = por ahora no se aprueba
outlook-too-few = faltan votos
outcome-passed = Aprobada
outcome-rejected = Rechazada
outcome-no_quorum = Participación insuficiente
outcome-blocked = Bloqueada
outcome-undecided = Sin decidir
outcome-in = { $group }: { $outcome }
meter-no-votes = Sin votos a favor ni en contra
meter-support-members = { $percent } % a favor
meter-support-groups = { $percent } % a favor
meter-support-votes = { $percent } % de los votos a favor
meter-support-so-far = { $percent } % de los votos a favor por ahora
meter-support-all-members = { $percent } % de todos los votantes a favor
meter-support-all-groups = { $percent } % de todos los grupos a favor
meter-support-all-votes = { $percent } % de todos los votos posibles a favor
meter-turnout-members = Han votado { $part } de { $all }
meter-turnout-groups = Han votado { $part } de { $all }
meter-turnout-votes = { $part } de { $all } votos emitidos
meter-needs = necesita { $needed }
meter-minimum = cuórum de { $needed }
meter-minimum-reached = cuórum de { $needed } alcanzado
meter-consent = se decide por consentimiento
meter-approvals = { $count } de 2 aprobaciones
rule-any-two = Bastan dos votos a favor.

## Joint decisions

stage-permission = Paso 1 de 2: permiso para proponer
stage-joint = Decisión conjunta
permission-explained = Esta votación solo decide si tu grupo lo propone a { $group }. Después lo votan todos los grupos.
go-to-joint-decision = Ir al paso 2, la decisión conjunta.
done-in-joint-group = Es una decisión de { $group }.
on-behalf = Votas como miembro de { $group }, que después vota en nombre de todos.
on-behalf-of-coop = Votas en nombre de { $group }.
groups-voting = Cómo votan los grupos
including-you = { $members }, tú entre ellos
group-voted = voto: { $vote }
group-vote-sent = enviado: { $vote }
no-vote-yet = aún no ha votado
group-is-voting = votando
own-vote-yes = Votó sí
own-vote-no = Votó no
own-vote-for = Votó a favor
own-vote-against = No votó a favor
named-vote-yes = { $group } votó sí
named-vote-no = { $group } votó no
named-vote-for = { $group } votó a favor
named-vote-against = { $group } no votó a favor
own-vote-is-certain = ningún voto pendiente puede cambiar el apoyo del grupo
outcome-may-propose = Se acordó proponerlo
joint-result = Resultado conjunto: { $outcome }
joint-undecided = Aún no hay resultado conjunto
news-own-vote = { $group }: voto del grupo sobre { $title }: { $outcome }
group-abstains = { $group } se abstiene
group-cannot-vote-yes = El grupo ya no puede alcanzar el apoyo que necesita para votar sí
status-abstained = abstención
outcome-abstained = El grupo se abstiene
outlook-abstaining = El grupo se abstendría
abstains-below-share = La mayoría estaba a favor, pero la regla del grupo exige { $share } para votar sí, así que el grupo se abstiene.
abstains-below-share-of-all = Hubo más síes que noes, pero la regla del grupo exige { $share } de todos los votos posibles para votar sí, así que el grupo se abstiene.
abstains-without-consent = La mayoría estaba a favor, pero no se cumplió la regla del grupo para votar sí, así que el grupo se abstiene.
own-group-not-voting = Participas a través de tu grupo, que aún no tiene una votación abierta para ti sobre esto.
private-vote = Solo sus miembros pueden leer su votación
groups-hidden = { $count ->
        [one] No se muestra 1 grupo más
       *[other] No se muestran { $count } grupos más
    }
delivery-counted = Contado: { $at }
delivery-late = Llegó tarde: { $at }
delivery-superseded = Llegó cuando la decisión ya había terminado: { $at }
delivery-moot = Llegó cuando el grupo no tenía voto: { $at }
delivery-sent = Enviado: { $at }. Aún no se ha contado

## The picture of a joint decision

flow-needs = necesita { $needed } de { $all }
flow-weight = { $votes } en { $group }
flow-to-come = faltan { $votes } votos
flow-one-to-come = falta { $votes } voto
flow-more-groups = { $count } grupos más
flow-more-groups-votes = sí: { $yes }, no: { $no }
flow-show-others = Mostrar los otros { $count } grupos
flow-inside = Los grupos de { $group }
flow-in-words = El voto de cada grupo en detalle
flow-direct-voters = { $count ->
        [one] Incluye a 1 miembro que vota directamente
       *[other] Incluye a { $count } miembros que votan directamente
    }
deciding-decides = { $count ->
        [one] Tu voto decide
        [2] Tu voto decide por los dos grupos
       *[other] Tu voto decide por los { $count } grupos
    }
deciding-can-decide = { $count ->
        [one] Tu voto puede decidir
        [2] Tu voto puede decidir por los dos grupos
       *[other] Tu voto puede decidir por los { $count } grupos
    }
deciding-passes = Con { $choice }, se aprueba.
deciding-fails = Con { $choice }, no se aprueba.

## The line of a review

status-awaits-review = a la espera de su revisión
next-review-begins = Empieza la revisión
review-not-begun = { $group } la revisará
review-waits-for-place = Espera a que quede un hueco, porque hay { $count } revisiones abiertas
review-being-sent = Aún no se ha enviado
review-date-unknown = No hay fecha hasta que empiece la revisión
review-heading = Revisión
review-team-decided = { $group } decidió
review-team-blocked = Bloqueada en { $group }
review-can-stop = { $group } puede vetar
review-must-approve = { $group } debe dar su aprobación
review-voting = Votación de un veto en { $group }
review-stopped = { $group } vetó la decisión
review-not-stopped = { $group } no vetó la decisión
review-approved = { $group } dio su aprobación
review-refused = { $group } negó su aprobación
review-not-approved = { $group } no dio su aprobación a tiempo
review-missed = { $group } no revisó la decisión
review-skipped = Se omitió la revisión de { $group }
review-over = La revisión de { $group } ha terminado
review-ended-on = Fin de la revisión: { $day }
review-ahead = { $subject ->
        [payment] Se puede pagar
       *[other] Sigue adelante
    }
review-continues = { $subject ->
        [payment] Empieza el siguiente paso del pago
       *[other] Empieza el siguiente paso de la decisión
    }
review-went-ahead = { $subject ->
        [payment] El pago siguió adelante
       *[other] La decisión siguió adelante
    }
review-not-ahead = { $subject ->
        [payment] No se paga nada
       *[other] No sigue adelante
    }
review-if-veto-fails = Solo si el veto no prospera
review-if-approved = Solo si se aprueba a tiempo: { $at }
review-propose-again = El grupo puede hacer una nueva propuesta
review-do-nothing = Si estás de acuerdo, no hagas nada.
votes-before-review = La votación en { $group }, antes de la revisión
status-veto-carried = veto aprobado
outcome-stopped = Acordada, pero no aplicada
step-agreed = Acordada, sujeta a revisión
step-vetoed = Vetada por el grupo supervisor
step-ratified = Aprobada por el grupo supervisor
step-not-ratified = No aprobada por el grupo supervisor

## Grupos de otros sitios

remote-identity = en { $site }, ID local { $code }
remote-on-site = En { $site }
remote-never-heard = En { $site } · aún sin noticias
remote-heard-now = En { $site } · últimas noticias ahora mismo
remote-unreachable-now = En { $site } · sin conexión ahora mismo
remote-last-heard = En { $site } · últimas noticias { $when }
remote-member = Un miembro de { $group }
remote-waiting-for = A la espera de { $group }
remote-waits-for-answer = Solo sigue adelante cuando su sitio confirme que no la han detenido.
remote-restored = El sitio de { $group } se restauró desde una copia de seguridad el { $at }, y puede haber perdido propuestas, votos y comentarios recientes. Vuelve a proponer lo que falte.
remote-halted = El sitio de { $group } ha enviado mensajes que se contradicen. Nada más de ese sitio contará hasta que quien lo administra lo arregle.
remote-unreachable = Ahora mismo no se puede contactar con el sitio de { $group }. Tus votos y comentarios se guardan aquí y se envían cuando vuelva.
remote-silent = El sitio de { $group } no responde desde el { $day }. Los miembros pueden decidir terminar el acuerdo.
remote-silent-overseer = El sitio de { $group } no responde desde el { $day }. Los miembros pueden decidir terminar el acuerdo. Entonces caducan las decisiones que esperan a ese grupo.
remote-propose-end = Proponer terminar el acuerdo
remote-end-title = Terminar el acuerdo con { $group }
remote-dismiss = Terminar la supervisión de { $group }, si su sitio lleva 90 días sin responder o ya no tiene miembros con voto
remote-held-lapse = Las decisiones que esperan su revisión caducan. Para seguir adelante con alguna, vuelve a proponerla.
remote-proposal = la propuesta { $title }
remote-withdrawal = la retirada de una propuesta
remote-entry = un apunte de { $amount } en las cuentas
receipt-other-site = Enviado a { $group }. Su sitio aún no lo ha confirmado.
receipt-other-site-refused = { $group } rechazó la propuesta.
remote-on-its-way = Enviado a { $group }: { $what }. Su sitio aún no lo ha confirmado.
remote-refused = { $group } rechazó { $what }: { $reason }.
remote-refused-quota = ha recibido demasiadas solicitudes de este grupo, así que inténtalo mañana
remote-refused-ended = el acuerdo entre los grupos ha terminado
remote-refused-repeated = ya lo tiene
remote-refused-unknown = su sitio no sabe de qué se trata, quizá porque se restauró desde una copia de seguridad
remote-refused-invalid = su sitio no puede aceptarlo de tu grupo
problem-content-not-arrived = Esta propuesta viene de otro sitio, y su texto no ha llegado. Podrás votar en cuanto llegue.
remote-discussion = Los miembros de todos los socios leen esto en sus propios sitios, y también quien administra cada sitio. Lo que eliminas se elimina en todos.
remote-draft = Esto es un borrador. Los socios de otros sitios no pueden verlo hasta que se proponga, así que abre un debate para consultarles.
remote-meeting-here = Los miembros de otros sitios ven la hora, el lugar y el orden del día. La asistencia y el acta se quedan en este sitio.
remote-money-in = Ingreso
remote-money-out = Pago
remote-money-without-names = Los nombres y las descripciones se quedan en el sitio del equipo, salvo en las decisiones que revisa tu grupo.
problem-meeting-elsewhere = Esta reunión se convocó en otro sitio, que guarda su asistencia y su acta. Pide una copia a quien la organiza.
problem-on-other-site = Este grupo está en otro sitio, así que esto no está disponible aquí.
plain-why-proxy-too-long = Esto es demasiado largo para enviarlo a un grupo de otro sitio. Acórtalo o divídelo en varias propuestas.
plain-why-proxy-not-carried = Esto no se puede hacer con un grupo de otro sitio.
plain-why-proxy-other-terms = Esto difiere de lo que los dos grupos acordaron en la invitación.
plain-why-proxy-ended = El acuerdo con el grupo de otro sitio ha terminado, y uno nuevo necesita otra invitación.
plain-why-proxy-still-reviews = Solo el grupo de supervisión puede terminar sus revisiones, salvo que su sitio lleve 90 días sin responder.
plain-why-proxy-unknown-proposal = El grupo de otro sitio no conoce esta propuesta, o no la hizo tu grupo.
plain-why-proxy-no-books = El sitio del grupo conjunto aún no ha enviado sus cuentas. Inténtalo cuando vuelva a dar noticias.
plain-why-proxy-no-document = El otro sitio no ha comunicado que el grupo tenga este documento.

## Discussion and search

proposer = proponente
reply = Responder
post-reply = Publicar respuesta
add-a-comment = Escribe un comentario
comment-help = Puedes usar **negrita**, *cursiva*, listas y @Nombre Completo.
audience = Quién lee el debate
audience-all = Con todos los grupos socios ({ $count })
audience-oversight = Equipo y grupo de supervisión ({ $count })
audience-only = Solo { $group } ({ $count })
readers-own = Solo los miembros de { $group } y quien administra este sitio pueden leer esto.
readers-oversight = Los miembros de { $groups } pueden leer esto con tu nombre. También quien administra este sitio.
readers-oversight-sites = Los miembros de { $groups } pueden leer esto con tu nombre. También quienes administran sus sitios.
readers-joint-sites = Los miembros de todos los grupos socios de { $group }, ahora { $partners }, pueden leer esto con tu nombre. También quienes administran sus sitios.
readers-joint = Los miembros de todos los grupos socios de { $group }, ahora { $partners }, pueden leer esto con tu nombre. También quien administra este sitio.
readers-people = Las demás personas de { $group } también pueden leerlo, incluidos sus delegados y cargos.
author-of-group = { $name } ({ $group })
author-former = Un antiguo miembro
problem-comment-invalid = Este comentario no se puede publicar.
discussion-members-only = Solo los miembros de este grupo pueden leer su debate.
sign-in-to-read = Inicia sesión para leerlo.
comments = Comentarios
search-everything = Buscar decisiones y comentarios
search-prompt = Busca en las decisiones, encuestas y comentarios de todos tus grupos.
search-nothing = No hay resultados.
search-needs-group = La búsqueda abarca tus grupos. Para buscar en otro, abre sus decisiones.

## Home

home-greeting = Hola, { $name }
home-summary = { $count ->
        [one] Tienes una cosa pendiente.
       *[other] Tienes { $count } cosas pendientes.
    }
home-sign-in = No has iniciado sesión. Iníciala para ver todo lo que tienes pendiente.
home-incomplete = Ahora no podemos consultar todos tus grupos, así que puede faltar algo aquí.
home-no-mail = No recibes correos de { $group }. Cambia tus avisos.
home-browse = Ver los grupos de este sitio
home-comments = Comentarios para ti
home-decided = Decidido recientemente
home-coming-up = Próximamente
home-ends = Termina: { $what }
inbox-answer = Responder
inbox-review = Revisar
inbox-invitation = Invitación para unirse a { $group }

## A group

no-open-proposals = No hay propuestas abiertas.
count-voting = { $count ->
        [one] 1 puede votar
       *[other] { $count } pueden votar
    }
count-votes = { $count ->
        [one] 1 voto
       *[other] { $count } votos
    }
available = Disponible
after-promised = tras restar { $amount } en pagos aprobados y pendientes
in-common-fund = del dinero del grupo
turnout = Participación
how-we-decide = Cómo decidimos
most-proposals = Para la mayoría de las propuestas
read-the-rules = Leer las reglas
group-ends = Este grupo termina: { $at }.
officers = Cargos
member-groups = Grupos miembros
on-another-site = Alojado en otro sitio
invited = invitado
verify-group = Verificar la dirección de este grupo
group-identity = fundado el { $day }, ID { $code }

## Members

search-members = Buscar miembros
picker-prompt = Escribe un nombre o un número de miembro.
picker-no-match = Ningún miembro que se pueda elegir tiene este nombre o número.
picker-matches =
    { $count ->
        [one] Coincide 1 miembro.
       *[other] Coinciden { $count } miembros.
    }
picker-many-matches = Coinciden muchos miembros. Escribe más del nombre para ver otros.
member-joined = Alta: { $day }
member-former = Antiguo miembro
member-voting = { $count ->
        [one] Miembro con voto
       *[other] Miembro con { $count } votos
    }
member-left = Baja: { $day }

## New proposal

menu-statement = Acordar algo, sin mover dinero.
menu-spend = Pagar una factura o reembolsar a un miembro.
menu-poll = Ofrecer varias opciones o candidaturas. El resultado no es vinculante.
menu-rule = Cambiar cuántos deben votar o estar de acuerdo, o el plazo.
menu-document = Aprueba un acta, una norma interna o un acuerdo.

## Rules

rules-version = Versión { $version }. Cualquier miembro puede proponer un cambio.
rules-change = Cambiar
rule-title = Cambiar la regla de votación: { $topic }
submit-proposal = Enviar propuesta
rules-details = Detalles
rules-more-stages = Después puede haber un plazo de espera o una revisión.
rules-add-review = Añadir a las reglas la revisión del grupo de supervisión, sin cambiar nada más
rules-read-changes = Leer cada cambio
sentence-rule = Una propuesta se aprueba con: { $value }
sentence-joint-rule = Votamos Sí en una decisión conjunta con: { $value }
rule-ordinary = Nuestra regla habitual
sentence-quorum = Debe participar al menos el { $value } %.
sentence-period = La votación queda abierta { $value } días.

## More about a proposal

pay-from-round = { $payment }, de la ronda de financiación { $cycle }
admit-member = Añadir a { $name } como miembro con voto
admit-observer = Añadir a { $name } como observador, sin voto
adopt-document = Adoptar el documento { $title }
adopt-document-as = Adoptar { $title } como { $kind }
adopt-terms = Aceptar las condiciones
motion-join = Empezar a compartir recursos con otros grupos
motion-change = Cambiar nuestras condiciones para compartir recursos
motion-approve = Aprobar { $subject }
motion-pay = Pagar por { $subject }
motion-pay-amount = Pagar { $amount } por { $subject }
motion-several-costs = { $count } costes compartidos
motion-about-booking = una reserva
motion-about-exchange = un intercambio
motion-about-aid = una ayuda mutua
motion-about-work = un trabajo
motion-about-investment = una inversión conjunta
motion-about-dispute = la resolución de una disputa
motion-about-agreement = un acuerdo
read-full-text = Leer el texto completo
full-terms = Condiciones completas
summary-share = Aportamos
summary-fraction = { $fraction } del resultado
summary-due = Pagamos
summary-once-agreed = Cuando todos acepten
summary-both-agree = Deben aceptar ambos grupos
summary-account = Guarda el dinero
summary-representative = Nos representa
summary-booking-limit = Reservas hasta { $amount } sin votación
summary-booking-vote = Cada reserva se vota
summary-steward = Gestiona nuestros recursos
summary-paying = Pagos a socios
summary-paying-limit = Tesorería, hasta { $amount } cada { $time } sin votación
recover-summary = Tras un periodo de espera, sustituir las llaves de acceso de { $name } por una nueva
uphold-summary = Pasar la cuenta de { $name } a una nueva llave de acceso
code-check = Antes de votar, pide su código corto a cada miembro mencionado arriba, en persona o por teléfono. Escríbelo aquí.
code-check-submit = Comprobar
code-check-matches = El código coincide con la nueva llave de acceso.
code-check-differs = El código no coincide. Comprueba que lo has escrito bien. Si es así, la nueva llave de acceso puede ser de otra persona, así que no votes a favor.
verify-action = Verificar la acción exacta
receipt-proposed = Has propuesto { $title }. Proponer no es votar, así que recuerda votar.
receipt-veto-heading = Ahora vota tu veto
receipt-veto-proposed = La decisión está en suspenso. Solo se detiene si tu grupo vota a favor del veto.
receipt-veto-voted = Has propuesto el veto, y tu Sí ya cuenta.
receipt-proposed-jointly = Has propuesto { $title }. Recuerda votar en tu grupo.
groups-voted = Cómo votaron los grupos
count-groups = { $count ->
        [one] 1 grupo
       *[other] { $count } grupos
    }
times-in-zone = Las horas corresponden a { $zone }.
reviewed-by = { $group } revisa esta decisión.
oversight-proposed-earlier = Se propuso antes de que { $group } empezara a revisar, así que no se revisa.
review-rule = Cómo funciona la revisión

## A member

member-no-votes = Todavía no hay votos.
member-manage = Gestiona tu membresía
member-help = Ayuda a este miembro
member-verify = Verificar las claves de este miembro
health-lead = Si el grupo llega a decisiones y quién tiene más peso.

## Polls, drafts and comments

started-by = Iniciado por { $name }, { $day }
recent-comments = Comentarios recientes
no-recent-comments = Nadie ha comentado una propuesta en las últimas dos semanas.
no-comments = Todavía no has publicado nada.
close-poll = Cerrar esta encuesta antes de tiempo
submit-close-poll = Cerrar la encuesta ahora
delete-comment = Eliminar
poll-has-closed = cerrada
poll-turnout = Respondieron { $part } de { $all }
problem-upload-signed-out = El archivo no se subió porque no has iniciado sesión como miembro. Vuelve, inicia sesión y elige el archivo de nuevo.

## The inbox, mail and feeds

need-poll = Responder a una encuesta
need-invitation = Invitación a un grupo conjunto
news-comment = { $group }: { $name } comentó en «{ $title }»
home-updates = Novedades
update-silence = Este sitio no tiene noticias del sitio de { $group } desde el { $day }. Los votos y los pagos esperan, así que contacta con ese grupo por otra vía.
update-result = Resultado de { $title }: { $outcome }
update-failed = { $title } se aprobó, pero no se pudo llevar a cabo
update-debt = { $payer } debe { $amount } a { $payee }
joint-group-ended = { $group } ha terminado
update-departure = { $partner } ya no forma parte de { $group }
update-concern = { $group } planteó una inquietud sobre { $title }
update-draft = Nuevo borrador: { $title }
update-round = Nueva ronda de palabra: { $title }
need-become-house = Solicitud para supervisar a un grupo
need-appoint-house = Oferta para supervisar a tu grupo
invitation-rules = Leer las reglas de { $group }
home-bookings = Tus reservas
private-links = Calendario y canal
col-private-feed = Tu canal de noticias

## Invitations and logos

next-steps = Siguientes pasos
invitation-code = También se puede escanear este código.
copy-link = Copiar enlace
link-copied = Copiado
admission-pending = Un miembro ha propuesto añadirte. Podrás participar cuando el grupo vote a favor.
page-logo = Logotipo
add-logo = Añadir un logotipo
about-logo = Elige una imagen cuadrada PNG, JPEG o WebP de hasta { $kilobytes } kB. El logotipo es público y cualquier miembro puede cambiarlo.
logo-uploaded-by = Subido por { $name }, { $day }
submit-remove-logo = Quitar el logotipo
plain-detail-logo-not-an-image = Este archivo no es una imagen PNG, JPEG ni WebP.
problem-logo-changed = Otro miembro acaba de cambiar el logotipo. Para sustituirlo, elige tu archivo de nuevo.

# Addresses and hashes that are folded out of a sentence
folded-address = la dirección indicada abajo
folded-address-ending = la dirección que termina en { $ending }
folded-hash = (ver abajo)
verify-sentence = Verificar
verify-addresses = Verificar las direcciones de los beneficiarios
text-checksum = un texto con la suma de comprobación { $hash }
