## Founding

federation-wizard-people = Anota cada cooperativa con el correo de su contacto, que será su delegado. Una cooperativa que use Folkmoot, en cualquier sitio, puede asumir después ese voto. Pon cada cargo en la fila de su cooperativa, o en una fila propia, que no tiene voto. Tú tampoco tienes voto.
federation-second-passkey = Tu llave de acceso ya corresponde a un miembro de esta federación, y cada miembro necesita la suya. Si esta invitación también es para ti, cierra la sesión, vuelve a abrir el enlace y únete con una llave nueva, en una cuenta aparte. Si es para otra persona, puede abrirla en su dispositivo.
federation-shared-address = Misma dirección que otra fila. Si un cargo es también delegado de una cooperativa, deja las dos filas.
invitation-heading-delegate = { $inviter } te invita a unirte a { $group } como delegado de { $coop }
mail-invitation-delegate = { $inviter } te invita a unirte a { $group } en Folkmoot como delegado de { $coop }. Emitirás su voto y recibirás los avisos de sus cuotas. Abre este enlace en el móvil o el ordenador que quieras usar:
join-as-delegate = Votarás por { $name } como su delegado.
federation-wizard-voters = Cooperativas con voto
federation-wizard-votes = Cada cooperativa tiene un voto hasta que la federación acepte estas cifras.
federation-votes = ¿Cuántos votos tiene cada cooperativa?
federation-votes-hint = Para votar según el tamaño, añade a la lista una columna llamada «Votos».
federation-votes-equal = Un voto cada una
federation-votes-listed = Los votos de la lista
fault-no-votes-column = La lista no tiene una columna de votos. Añade una llamada «Votos», o marca una columna como «Número de votos».
federation-row = { $name } tiene un cargo. ¿Es una persona o una cooperativa?
federation-row-person = Una persona, que no vota ni paga cuotas
federation-row-coop = Una cooperativa, que vota. Su delegado tiene el cargo
federation-wizard-dues = Cada cooperativa paga esto, y los cargos no pagan nada. La tesorería puede fijar después una cuota propia para una cooperativa.

## The list of co-ops

page-federation = Cooperativas miembro
table-coops = Cooperativas miembro
count-coops = { $count ->
    [one] 1 cooperativa
   *[other] { $count } cooperativas
    }
coop-with-delegate = { $coop } ({ $name })
coop-delegate = Delegado: { $name }
coop-with-votes = { $coop }: { $count ->
    [one] 1 voto
   *[other] { $count } votos
    }
coop-state-group = Vota en su propio grupo
coop-state-delegate = Vota mediante un delegado
coop-state-suspended = Su voto está suspendido
coop-state-invited = Aún no ha aceptado su invitación
coop-state-expired = Su delegado no aceptó a tiempo
coop-state-left = Ha salido
federation-unlisted = { $count ->
    [one] Otra cooperativa vota mediante un delegado.
   *[other] Otras { $count } cooperativas votan mediante delegados.
    }
federation-plans = Grupos que se están incorporando
federation-invite-group = Invitar a una cooperativa que usa Folkmoot
federation-see-invitation = Ver la invitación
federation-suspend = Suspender su voto
federation-restore-vote = Devolverle el voto
federation-our-membership = Nuestro voto y nuestras cuotas
federation-you-vote = Emites el voto de esta cooperativa como su delegado.
federation-members-vote = Vuestros miembros votan cada decisión de la federación.
federation-office-votes = Vuestro voto lo emite: { $office }.
federation-let-board-vote = Dejar que nuestra junta emita el voto
federation-change-voters = Cambiar quién emite nuestro voto
federation-leave = Salir de la federación
federation-officers = Las cooperativas nombran a los cargos, que pueden hacer propuestas. Un cargo no da voto.
federation-offices-filled = Estos cargos están cubiertos: { $offices }. Los nombres de sus titulares se quedan en el sitio de la federación.
federation-appoint = Nombrar a { $name }

## Dues

federation-rate = Cada cooperativa paga { $amount } { $every }, desde el { $day }, salvo que tenga una cuota propia.
federation-coop-rate = Su cuota es de { $amount } { $every }.
federation-coop-owes = Debe { $amount }.
federation-pay = Pagar desde { $group }
federation-last-payment = Vuestro último pago se solicitó el { $day }

## Forms

federation-form-admit = Invitar a una cooperativa mediante un delegado
federation-about-admit = La cooperativa no necesita usar Folkmoot. Si la federación acepta, envías un enlace a su delegado, que votará en nombre de la cooperativa.
federation-form-replace = Proponer un nuevo delegado
federation-about-replace = Si la federación acepta, envías un enlace al nuevo delegado, que vota en lugar del grupo que lo hiciera. La cooperativa conserva su cuenta, sus cuotas y su referencia.
federation-form-remove = Retirar a una cooperativa que ha salido
federation-coop-has-left = { $coop } ha salido, y no se le cobran cuotas.
federation-about-remove = Cuenta para el quórum hasta que la federación acepte retirarla.
federation-form-votes = Cambiar sus votos
federation-about-votes = El nuevo número se aplica a las propuestas que se presenten después de que la federación lo acepte.
federation-form-listed-votes = Dar sus votos a las cooperativas
federation-about-listed-votes = Estas cifras proceden de la lista de quien fundó la federación. Cada cooperativa tiene un voto hasta que la federación las acepte.
federation-form-officer = Invitar a un futuro cargo
federation-about-officer = Si la federación acepta, envías un enlace a esta persona. Entra sin voto, y la federación puede nombrarla después.
federation-form-volunteer = Ofrecerse para un cargo
federation-about-volunteer = Si la federación acepta, entras en ella con tu propio nombre, y podrá nombrarte después. Sigues votando en tu cooperativa.
federation-form-become = Tener cooperativas como miembros
federation-about-become = Cada miembro con voto representará a una cooperativa y pagará sus cuotas. Vuestro dinero, las cuentas de los miembros y las mayorías no cambian. La propuesta añade presidencia, secretaría y tesorería si no las tenéis.
federation-form-end = Convertirse en un grupo corriente
federation-about-end = Todos los miembros conservan su voto y su cuenta. Después, comprueba en la página de cuotas quién debe pagar.
federation-form-pass-vote = Dejar que vote nuestro propio grupo
federation-about-pass-vote = Si tu cooperativa tiene un grupo en este u otro sitio de Folkmoot, sus miembros o su junta pueden votar allí en tu lugar.
federation-lost-votes = Quien tome el relevo no puede votar las propuestas anteriores, así que la cooperativa perdería su voto en { $titles }. Seguiría contando para el quórum. Deja que el delegado o el grupo actual vote primero, o pide que esas propuestas se retiren y se presenten de nuevo tras el cambio.
federation-motions-end = En cuanto un grupo vote en esta federación, sus reuniones solo votarán y elegirán en la sala, y no podrá celebrar votaciones secretas en el sitio. No se consulta a nadie más sobre este cambio.
federation-office-ends = Ocupas un cargo como delegado de tu cooperativa. Ese cargo termina cuando el grupo asuma el voto, así que procura que antes se nombre a quien te suceda.
federation-replaced-officer = El delegado actual ocupa un cargo. El nuevo delegado no lo hereda, así que conviene nombrar a un sucesor.
federation-other-group = Otro grupo: obtener un enlace
field-coop-name = Nombre de la cooperativa
field-coop-group = El grupo de tu cooperativa
field-delegate-name = Nombre de su delegado
field-newcomer-email = Su correo electrónico
hint-newcomer-email = Sin dirección, imprimes el enlace.
field-dues-currency = Moneda de las cuotas
hint-dues-currency = Un código como EUR o USD.
field-seat-offer = Qué ocurre
submit-pass-vote = Continuar

## Changing a delegate

federation-form-hand-over = Dar el relevo a un nuevo delegado
handover-get-code = El nuevo delegado abre { $address } en su propio dispositivo, y te lee el código corto que obtiene allí.
handover-by-officers = Lo más rápido es que lo haga el delegado actual. Si no, dos cargos escriben el código. Entonces se avisa al delegado y a la dirección de la cooperativa, y hay { $time } para impugnarlo.
field-successor-name = Nombre del nuevo delegado
act-hand-over = Dar el relevo al nuevo delegado
about-hand-over = Toma el relevo de inmediato. Pierdes el acceso a la federación y cualquier cargo que ocupes. La cooperativa conserva su cuenta y su voto en las propuestas abiertas.
act-approve-handover = Aprobar al nuevo delegado
about-approve-handover = Aprueba solo un código que te haya leído el nuevo delegado en persona, y solo si la cooperativa lo ha elegido.
handover-approved-by = Un nuevo delegado tiene la aprobación de { $names }, y necesita la de un segundo cargo.
handover-started = Dos cargos han aprobado a un nuevo delegado, que podrá tomar el relevo tras el periodo de espera.
handover-state-announced = Dos cargos han aprobado a un nuevo delegado. A partir de { $at } podrá tomar el relevo, salvo que el delegado actual lo impugne.
receipt-handed-over = El nuevo delegado ha tomado el relevo.
mail-handover-subject = Tu cooperativa va a tener un nuevo delegado en { $group }
mail-handover = Dos cargos han aprobado a un nuevo delegado, cuya llave de acceso tiene el código corto { $code }. Si tu cooperativa no lo ha pedido, su delegado actual debe iniciar sesión e impugnarlo:
page-successor = Ser el delegado de tu cooperativa
successor-first = Primero, crea la llave de acceso con la que votarás por tu cooperativa.
successor-about-code = Obtienes un código corto, y se lo lees al delegado actual de tu cooperativa.
successor-read-code = Lee este código al delegado actual de tu cooperativa o, si no se le puede localizar, a dos cargos de la federación. Lo escriben en «Cooperativas miembro». El código vale una semana. Vuelve después a esta página.
successor-done = Eres el delegado de { $coop } en { $group }
handover-needs-second = Un cargo de { $group } te ha aprobado. Falta que otro escriba tu código.
handover-is-waiting = Dos cargos de { $group } te han aprobado. Vuelve a esta página, en este dispositivo, después de { $at }.
handover-is-contested = El delegado actual ha impugnado el relevo. { $group } lo votará.
submit-take-over = Tomar el relevo como delegado
receipt-taken-over = Ya eres el delegado de tu cooperativa.
federation-form-own-name = Indicar tu propio nombre
federation-about-own-name = Los miembros de la federación lo ven junto a { $coop }, en sus páginas y en sus actas. No se publica en la cadena.
field-own-delegate-name = Tu nombre
submit-delegate-name = Guardar
federation-coop-leaves = { $coop } sale de la federación
federation-stepping-down = Si solo lo dejas tú, tu cooperativa puede quedarse:
act-leave-federation = Sacar a la cooperativa de la federación
about-leave-federation = Toda la cooperativa sale de inmediato, y solo puede volver si la federación vota admitirla. No se le cobran más cuotas, y sigue debiendo los atrasos.

## Proposals

federation-title-admit = Admitir a { $coop }
federation-title-replace = Un nuevo delegado para { $coop }
federation-title-remove = Retirar a { $coop }, que ha salido
federation-title-votes = Fijar los votos de las cooperativas
federation-title-officer = Admitir a un futuro cargo, sin voto
federation-title-become = Convertir { $group } en una federación
federation-title-end = Convertir { $group } en un grupo corriente
federation-text-delegate = { $name } votará por { $coop } como su delegado.
do-become-federation = convertirse en una federación, en la que solo los miembros con voto y los grupos miembros deben la cuota habitual, y un miembro con voto puede cederlo a un grupo
do-end-federation = dejar de ser una federación
do-keep-account = dejar que la cooperativa conserve su cuenta (número { $account })

## Joining as a group

federation-passes-vote = { $group } puede emitir su propio voto en { $inviter }
federation-terms-delegate = El delegado vota hasta que el grupo decide entrar, y entonces sale. La cooperativa conserva su cuenta, con lo que deba.
federation-terms-dues = La cuota es de { $amount } { $every }, y la federación puede cambiarla. Tiene su propia cuenta bancaria.
federation-terms-no-dues = La federación puede cobrar cuotas, pero aún no las ha fijado. Tiene su propia cuenta bancaria.
federation-terms-private = Solo sus cargos y sus cooperativas pueden ver la federación. Esta no puede leer vuestros debates ni tocar vuestro dinero.
federation-terms-public = Cualquiera puede ver la federación. Esta no puede leer vuestros debates ni tocar vuestro dinero.
federation-terms-leaving = Una cooperativa puede salir en cualquier momento. No se le devuelven las cuotas, y las reservas se quedan en la federación.
field-coop-voter = Quién emite nuestro voto
hint-coop-voter = Una junta o un representante puede votar lo que haya decidido vuestra propia reunión.
coop-voter-members = Todos nuestros miembros
coop-voter-board = Nuestra junta
coop-voter-representative = Nuestro representante
federation-text-voter-board = Nuestra junta emitirá nuestro voto en la federación.
federation-text-voter-representative = Nuestro representante emitirá nuestro voto en la federación, en un cargo nuevo que dura hasta que lo sustituyamos o lo destituyamos.
federation-voter-office = delegado en la federación
federation-voter-duties = emite el voto del grupo en su federación
federation-awaits-delegate = A la espera del delegado
act-offer-seat = Ofrecer nuestro voto a este grupo
forming-step-answer = El grupo de la cooperativa responde al enlace
forming-about-answer = En este sitio o en el suyo
forming-step-offer = El delegado firma y el grupo vota
forming-about-offer = Hasta entonces, sigue votando el delegado
forming-step-takeover = El grupo asume el voto
forming-about-takeover = Vota en todas las decisiones posteriores

## Notices

need-offer-seat = Ofrece tu voto al grupo de tu cooperativa
federation-news-delegate = Eres el delegado de { $name }. Si usa Folkmoot, su propio grupo puede votar en tu lugar.
federation-task-own-name = Indica tu propio nombre, como delegado de { $name }
federation-task-hand-over = Aprueba al nuevo delegado de { $name }
federation-task-remove = Retira a { $name }, que ha salido
federation-news-handover = { $name } tiene un nuevo delegado
federation-news-appoint = { $name } ha entrado, y ya puede recibir un cargo
federation-news-expired = { $name } no tiene delegado, porque la invitación ha terminado
federation-news-ended = Los cargos han registrado que { $name } ha salido. Si no es así, avísales o emitid su voto en cualquier propuesta
federation-news-left = { $name } ha salido de la federación, y no se le cobran más cuotas

## Problems

problem-not-a-federation = Este grupo no es una federación.
problem-already-federation = Este grupo ya es una federación.
problem-federation-needs-account = Una federación necesita su propia cuenta bancaria, así que ni un proyecto con cuentas conjuntas ni una comisión pueden serlo. Crea una federación nueva.
problem-dues-currency-unknown = La moneda debe ser un código como EUR o USD. Has escrito:
problem-coop-unknown = La federación no tiene esa cooperativa. Elige una en Cooperativas miembro.
problem-coop-is-member = Una cooperativa con este nombre ya es miembro o está invitada. Puede tener un nuevo delegado, o su delegado puede ceder el voto a su propio grupo.
problem-voter-unavailable = Solo una cooperativa que entra en una federación elige quién emite su voto, y solo puede elegir a la junta si la tiene. Has elegido:
problem-votes-are-equal = Las reglas de esta federación no dan a cada cooperativa su propio número de votos.
problem-no-votes-to-set = Ninguna cooperativa está esperando sus votos.
problem-delegate-only = Solo el delegado de la cooperativa puede hacerlo.
problem-coop-has-no-delegate = Esta cooperativa no tiene un delegado con voto que pueda dar el relevo. Elige una en Cooperativas miembro.
problem-handover-not-yours = Solo el delegado de la cooperativa o los cargos de la federación pueden traspasar su voto.
problem-delegate-needs-handover = Esta cooperativa tiene delegado, así que cambiarlo no requiere votación. Da el relevo a quien le suceda, o lo hacen dos cargos.
problem-delegate-renamed-often = El nombre de este delegado se ha cambiado demasiadas veces. El límite es:
problem-delegate-invited = La invitación de esta cooperativa sigue abierta. Quien invita puede enviarla a otra dirección.
problem-delegate-proposed = La federación ya está decidiendo sobre un nuevo delegado para esta cooperativa.
problem-own-successor = No podrías enviar el enlace después de salir. Pide a un cargo o a otro delegado que proponga a quien te suceda.
problem-volunteer-has-seat = Ya perteneces a la federación, así que puede nombrarte.
problem-plan-needs-offer = Esto no requiere una votación en la federación. El delegado de la cooperativa firma una oferta.
problem-plan-needs-proposal = El siguiente paso de este plan es una propuesta.
